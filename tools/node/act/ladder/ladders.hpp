#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// The part of pgmahout-heal that judges by the outcome, on both stacks. Until the context's
/// deadline it commits at this node's ports, and climbs a ladder while clients cannot write or this
/// node's standby makes no progress.
void climb_ladders(const Context& context);

}  // namespace pgmahout::act
