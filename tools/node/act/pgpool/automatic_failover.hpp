#pragma once

#include "decide/failover.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// A failover that Pgpool-II or a guard starts. It is refused while this node is paused.
[[nodiscard]] model::Result<void> automatic_failover(const Context& context,
                                                     const decide::PgpoolCall& call);

}  // namespace pgmahout::act
