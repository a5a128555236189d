#pragma once

#include <memory>

#include "node/act/context.hpp"

namespace pgmahout::act::rejoin {

/// After a restore all other nodes rewind, and commits wait for the first that streams. Nodes that
/// copy together share the primary's network and disk, so only as many go first as commits need.
///
/// Waits for this node's turn, and returns the session that holds it. Returns null if the node goes
/// on without one: commits wait for no standby, the primary does not answer, or the node before it
/// takes so long that it may be stuck. A signal during the wait is an error: the rewind could not
/// be interrupted.
[[nodiscard]] model::Result<std::unique_ptr<ports::SqlSession>> await_rewind_lock(
    const Context& context, const model::Node& primary);

}  // namespace pgmahout::act::rejoin
