#pragma once

#include "node/act/context.hpp"

// Decoding starts at a slot's restart position. If transactions were running there, it needs the
// snapshot that an earlier reader has stored in pg_logical/snapshots. Without that file it skips
// commits in silence. pg_failover_slots copies only the positions.
namespace pgmahout::act {

/// Gives this standby the snapshots that the primary has stored.
[[nodiscard]] model::Result<void> copy_decoding_snapshots(const Context& context,
                                                          const model::Node& primary);

}  // namespace pgmahout::act
