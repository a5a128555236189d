#pragma once

#include "model/pgpool_view.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// Asks the local watchdog for quorum and leader. Errors: there is no watchdog, or it does not
/// answer.
[[nodiscard]] model::Result<model::WatchdogView> ask_watchdog(const Context& context);

/// The leader according to that watchdog; null while there is none.
[[nodiscard]] const model::Node* leader_of(const model::WatchdogView& watchdog,
                                           const model::Cluster& cluster);

/// Whether the watchdog of this machine sees a quorum. Without Pgpool-II there is none.
[[nodiscard]] bool has_quorum(const Context& context);

/// Whether the local watchdog is the leader and has a quorum.
[[nodiscard]] bool leads_quorum(const Context& context);

}  // namespace pgmahout::act
