#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Checks that this node could be fenced, released and started, without changing anything. Writes
/// and removes a test record in the state directory, and asks sudo whether it allows the needed
/// commands. Error failed: lists every problem, with hints.
[[nodiscard]] model::Result<void> rehearse(const Context& context);

}  // namespace pgmahout::act
