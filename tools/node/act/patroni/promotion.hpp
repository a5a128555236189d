#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act::patroni {

/// Patroni's pre_promote hook: blocks until decide::decide_promotion() allows this node's
/// promotion. Patroni keeps the leader key meanwhile. Error refused: Patroni releases the key and
/// another node tries.
[[nodiscard]] model::Result<void> pass_promotion_gate(const Context& context);

/// Lets this node's gate open without proof that no data is lost, until this context's deadline.
[[nodiscard]] model::Result<void> allow_loss(const Context& context);

/// Tells the gate, until the deadline, that a person has asked for this node.
[[nodiscard]] model::Result<void> note_wish(const Context& context);

/// Completes the record left by the gate once the new timeline is known, and writes it to the
/// journal. Does nothing if there is no record.
[[nodiscard]] model::Result<void> record_promotion(const Context& context);

}  // namespace pgmahout::act::patroni
