#pragma once

#include "node/act/context.hpp"
#include "node/act/guard/last_observation.hpp"
#include "ports/echo.hpp"

namespace pgmahout::act {

/// The service pgmahout-guard. It never promotes. Until it is stopped, it
/// - restarts the local server after a crash, or has it replaced;
/// - stops a server that is cut off or hangs;
/// - pings the other hosts and reports unreachable ones to the local watchdog.
/// `last_look` always holds its latest observation of the server.
[[nodiscard]] model::Result<void> watch(const Context& context, ports::Echo& echo,
                                        LastObservation& last_look);

}  // namespace pgmahout::act
