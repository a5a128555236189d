#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act::patroni {

/// Runs before Patroni starts the server. Patroni starts a crashed primary as a standby, which
/// keeps the locks of the transactions that were open. A lock on a shared catalog then keeps the
/// promotion's gate out of every server. So if no standby admits a login, the crash recovery runs
/// first. Its checkpoint ends those locks on each standby that replays it.
[[nodiscard]] model::Result<void> end_locks_of_crashed_primary(const Context& context);

}  // namespace pgmahout::act::patroni
