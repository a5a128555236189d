#pragma once

#include "node/act/context.hpp"
#include "node/act/guard/last_observation.hpp"
#include "node/act/guard/reachability_watch.hpp"
#include "node/ports/echo.hpp"

namespace pgmahout::act {

/// The service pgmahout-guard. It never promotes. Until it is stopped, it
/// - restarts the local server after a crash, or has it replaced;
/// - stops a server that is cut off or hangs;
/// - pings the other hosts and reports unreachable ones to the local watchdog.
/// `last_look` always holds its latest observation of the server.
[[nodiscard]] model::Result<void> watch(const Context& context, ports::Echo& echo,
                                        LastObservation& last_look);

/// The service pgmahout-heal. Until it is stopped, it
/// - brings this node into its proper role, and attaches it to Pgpool-II again;
/// - on the primary, makes commits wait for the standbys;
/// - on the watchdog leader, retries a refused failover;
/// - tests whether this node can send orders to every other node, each time with a new login.
[[nodiscard]] model::Result<void> heal(const Context& context, const NewShell& new_shell);

}  // namespace pgmahout::act
