#pragma once

#include "decide/failover_decision.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// An error if that node's server works but rejects Pgpool-II's checks, or did a moment ago.
/// Pgpool-II then takes it for lost. A successor would have the same roles and the same clients.
[[nodiscard]] model::Result<void> check_admits_pgpool(const Context& context,
                                                      const model::Node& node);

/// A failover that Pgpool-II or a guard starts. It is refused while this node is paused.
[[nodiscard]] model::Result<void> automatic_failover(const Context& context,
                                                     const decide::PgpoolCall& call);

}  // namespace pgmahout::act
