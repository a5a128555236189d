#pragma once

#include <optional>

#include "node/act/context.hpp"
#include "node/decide/patroni_decision.hpp"

namespace pgmahout::act::patroni {

/// The last leader's timeline history, stored in etcd for the next promotion gate.
[[nodiscard]] model::Result<std::optional<decide::Line>> read_line(const Context& context);

/// Stores this standby's history and replay position when its promotion gate opens. Fails if the
/// node has lost the leader key, so a successor's history is never overwritten.
[[nodiscard]] model::Result<void> open_line(const Context& context,
                                            const model::ServerState& standby);

/// Stores the history of a writable leader. It may have passed no gate, as during a pause or a
/// conversion. Fails like open_line().
[[nodiscard]] model::Result<void> keep_line(const Context& context,
                                            const model::ServerState& primary);

}  // namespace pgmahout::act::patroni
