#pragma once

#include "model/wal_position.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

// How far standbys had confirmed this node's WAL while it was primary, at most a second ago. If a
// rejoin must discard commits before that point, clients have lost them, whatever the failover
// proved.

[[nodiscard]] model::Result<void> record_confirmed(const Context& context,
                                                   const model::WalPosition& position);

/// Timeline 0 if there is no record.
[[nodiscard]] model::WalPosition recorded_confirmed(const Context& context);

}  // namespace pgmahout::act
