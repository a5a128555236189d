#pragma once

#include "decide/failover_decision.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// follow_primary_command for one node. The node's agent makes it a standby of the new primary, and
/// it is attached to Pgpool-II once it is proven to stream. Returns immediately for a node that is
/// unreachable, is not a running standby, or streams from another primary: its guard takes care of
/// it. A node that refuses stays detached.
[[nodiscard]] model::Result<void> follow_primary(const Context& context,
                                                 const decide::PgpoolCall& call);

}  // namespace pgmahout::act
