#pragma once

#include "decide/failover_decision.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// Whether clients hold nearly all connections of that node's server. Pgpool-II's checks are then
/// refused like any client, and it takes the server for lost. False if the server does not answer.
[[nodiscard]] bool is_crowded(const Context& context, const model::Node& node);

/// A failover that Pgpool-II or a guard starts. It is refused while this node is paused.
[[nodiscard]] model::Result<void> automatic_failover(const Context& context,
                                                     const decide::PgpoolCall& call);

}  // namespace pgmahout::act
