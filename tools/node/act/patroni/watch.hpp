#pragma once

#include "node/act/context.hpp"
#include "node/act/guard/last_observation.hpp"
#include "node/ports/echo.hpp"

namespace pgmahout::act::patroni {

/// The service pgmahout-guard with Patroni. It never promotes. Until it is stopped, it
/// - stops a primary that hangs, is cut off, or writes while another node holds the leader key;
/// - revokes the lease of a leader whose host is gone, or its own if its disk hangs;
/// - clears the way for the replay of a standby that does not stream.
[[nodiscard]] model::Result<void> watch(const Context& context, ports::Echo& echo,
                                        LastObservation& last_observation);

/// Ends this node's lease on the leader's key. Patroni would keep it while it restarts the server.
void give_up_key(const Context& context);

}  // namespace pgmahout::act::patroni
