#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Before an orderly stop, which would wait for them: ends the sessions of subscribers whose slots
/// are copied, and those of the other site unless it is about to take over.
void end_outside_senders(const Context& context);

}  // namespace pgmahout::act
