#pragma once

#include "node/act/guard/reachability_watch.hpp"

namespace pgmahout::act::patroni {

/// The service pgmahout-heal with Patroni. Until it is stopped, it
/// - rewinds or clones this node when it cannot follow the leader, and saves its diverged WAL;
/// - on the leader, keeps the settings in etcd equal to the inventory and records the promotion;
/// - tests whether the other nodes are reachable.
[[nodiscard]] model::Result<void> heal(const Context& context, const NewShell& new_shell);

}  // namespace pgmahout::act::patroni
