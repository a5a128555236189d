#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Until the context's deadline, commits an empty transaction on the primary ten times per delay.
/// A delayed standby waits at commits only. In a quiet cluster it would replay the lock of a DROP
/// TABLE at once, and nobody could read that table there.
void mark_time_for_delay(const Context& context);

}  // namespace pgmahout::act
