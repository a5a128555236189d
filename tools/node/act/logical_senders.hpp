#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Ends the sessions of subscribers, just before an orderly stop. That stop would wait until each
/// has confirmed everything. They get the rest from the next primary. If slots are not copied,
/// it does nothing.
void end_logical_senders(const Context& context);

}  // namespace pgmahout::act
