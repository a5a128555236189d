#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// systemd runs this before it starts PostgreSQL. It returns when the server may start, with
/// standby.signal set to match. A former primary waits until enough nodes have answered to rule out
/// a promotion. Error kinds:
/// - refused: the node is fenced, perhaps just now because another was promoted;
/// - no_answer: too few nodes answered before the deadline.
[[nodiscard]] model::Result<void> pass_gate(const Context& context);

}  // namespace pgmahout::act
