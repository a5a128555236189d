#pragma once

#include "node/act/context.hpp"
#include "node/act/records/last_observation.hpp"
#include "node/ports/echo.hpp"

namespace pgmahout::act::patroni {

/// The service pgmahout-guard with Patroni. It never promotes. Until it is stopped, it
/// - stops a primary that hangs, is cut off, or writes while another node holds the leader key;
/// - revokes the lease of a leader whose host is gone, or its own if its disk hangs;
/// - clears the way for the replay of a standby that does not stream.
[[nodiscard]] model::Result<void> watch(const Context& context, ports::Echo& echo,
                                        LastObservation& last_observation);

/// Lets another node win the leader's key, after this node's primary was stopped to be replaced.
void step_aside(const Context& context);

}  // namespace pgmahout::act::patroni
