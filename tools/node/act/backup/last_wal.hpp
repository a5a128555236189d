#pragma once

#include "model/backup.hpp"
#include "node/act/context.hpp"
#include "node/ports/backups.hpp"

namespace pgmahout::act {

/// How a primary was stopped for a restore.
struct LastWal {
  bool is_unclean = false;  ///< it was killed, so not all of its WAL is in the queue
  bool may_lose = false;    ///< the queue is emptied if it cannot be pushed
};

/// Pushes all its WAL to the backups, including WAL that the cluster is about to abandon, so that
/// the restore can be undone. This node's server must be the former primary, and stopped.
[[nodiscard]] model::Result<void> push_last_wal(const Context& context, ports::Backups& backups,
                                                const LastWal& how);

/// Where the WAL in this node's files ends. Its server need not run.
[[nodiscard]] model::Result<model::WalEnd> own_wal_end(const Context& context);

/// Pushes all WAL of this node's history that the backups lack, up to its last byte. For a server
/// that has not stopped in order, or is a standby without a primary.
[[nodiscard]] model::Result<model::WalEnd> save_wal(const Context& context,
                                                    ports::Backups& backups);

/// Waits until the backups hold all WAL that the primary has written so far. The primary's node
/// does the check, so this node's server need not run.
[[nodiscard]] model::Result<void> await_wal_of(const Context& context, ports::Backups& backups,
                                               const model::Node& primary);

}  // namespace pgmahout::act
