#pragma once

#include "act/guard/heal.hpp"

namespace pgmahout::act::patroni {

/// The service pgmahout-heal beside Patroni, until it is told to stop. It
/// - rewinds or copies this node when it cannot follow the leader, and keeps its diverged WAL;
/// - on the leader, holds the settings in etcd to the inventory and certifies the promotion;
/// - tries the ways to the other nodes.
[[nodiscard]] model::Result<void> heal(const Context& context, const NewShell& new_shell);

}  // namespace pgmahout::act::patroni
