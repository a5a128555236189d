#pragma once

#include <functional>
#include <memory>

#include "act/context.hpp"

namespace pgmahout::act {

using NewShell = std::function<std::unique_ptr<ports::Shell>()>;

/// Tries all the time whether this node could order every other one.
void watch_ways(const Context& context, const NewShell& new_shell);

/// The guard's care for the cluster, until it is told to stop: this node becomes what it should be,
/// as primary it lets commits wait for the standbys, Pgpool-II is told that it is back, and on the
/// leader of the watchdog a failover that was refused is tried again. Whether this node could order
/// every other one is tried all the time, each time over a shell that has not logged in yet.
[[nodiscard]] model::Result<void> heal(const Context& context, const NewShell& new_shell);

}  // namespace pgmahout::act
