#pragma once

#include "node/act/context.hpp"
#include "node/decide/backup/room.hpp"
#include "node/ports/local/pgbackrest.hpp"

// The repository on one of the cluster's own nodes. On other nodes all this does nothing.
namespace pgmahout::act {

/// Shortens the history whenever the disk gets tight, until the deadline is over.
void keep_room_for_data(const Context& context);

/// Kind refused: such a backup would leave too little of the disk.
[[nodiscard]] model::Result<void> check_room_for(const Context& context, ports::Backups& backups,
                                                 model::BackupKind kind);

/// Whether only a new full backup lets old WAL go.
[[nodiscard]] bool wants_new_full(const Context& context, const model::StoredBackups& there);

void note_backup_fitted(const Context& context);

[[nodiscard]] decide::RepositoryDisk disk_of(const std::string& directory);

}  // namespace pgmahout::act
