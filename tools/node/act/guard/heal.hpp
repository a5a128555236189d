#pragma once

#include <functional>
#include <memory>

#include "node/act/context.hpp"

namespace pgmahout::act {

using NewShell = std::function<std::unique_ptr<ports::Shell>()>;

/// Tests continuously whether this node can send orders to every other node.
void watch_reachability(const Context& context, const NewShell& new_shell);

/// The service pgmahout-heal. Until it is stopped, it
/// - brings this node into its proper role, and attaches it to Pgpool-II again;
/// - on the primary, makes commits wait for the standbys;
/// - on the watchdog leader, retries a refused failover;
/// - tests whether this node can send orders to every other node, each time with a new login.
[[nodiscard]] model::Result<void> heal(const Context& context, const NewShell& new_shell);

}  // namespace pgmahout::act
