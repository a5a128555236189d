#pragma once

#include "node/act/context.hpp"
#include "node/ports/backups.hpp"

namespace pgmahout::act {

/// Pushes all queued WAL to the backups, including WAL that the cluster is about to abandon, so
/// that the restore can be undone. This node's server must be the former primary, and stopped.
[[nodiscard]] model::Result<void> push_last_wal(const Context& context, ports::Backups& backups);

/// Waits until the backups hold all WAL that the primary has written so far. The primary's node
/// does the check, so this node's server need not run.
[[nodiscard]] model::Result<void> await_wal_of(const Context& context, ports::Backups& backups,
                                               const model::Node& primary);

}  // namespace pgmahout::act
