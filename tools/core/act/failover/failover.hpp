#pragma once

#include "act/context.hpp"
#include "decide/failover.hpp"

namespace pgmahout::act {

/// Pgpool-II's failover_command. It checks whether the lost node is the primary, makes sure that it
/// writes no more, and promotes the best standby. After an interruption any node can run it again.
/// Error kinds:
/// - refused: no standby was promoted;
/// - incomplete: a promotion was ordered and has not finished;
/// - failed.
[[nodiscard]] model::Result<void> failover(const Context& context, const decide::PgpoolCall& call);

}  // namespace pgmahout::act
