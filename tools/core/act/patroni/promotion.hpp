#pragma once

#include "act/context.hpp"

namespace pgmahout::act::patroni {

/// Patroni's pre_promote: returns when decide::decide_promotion() lets this node be promoted.
/// Patroni keeps the leader's key meanwhile. Kind refused: it gives the key back, and another node
/// tries.
[[nodiscard]] model::Result<void> pass_promotion_gate(const Context& context);

/// Lets the gate of this node open without a proof, until the deadline of this context.
[[nodiscard]] model::Result<void> allow_loss(const Context& context);

/// Completes the certificate that the gate has left, once the new timeline is known, and enters it
/// in the journal. Does nothing where there is none.
[[nodiscard]] model::Result<void> certify_promotion(const Context& context);

}  // namespace pgmahout::act::patroni
