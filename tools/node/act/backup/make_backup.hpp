#pragma once

#include "node/act/context.hpp"
#include "node/ports/backups.hpp"

namespace pgmahout::act {

/// Backs up the primary's data from this node, and returns the new backup. Kind refused: this node
/// is neither that primary nor its standby.
[[nodiscard]] model::Result<model::StoredBackup> make_backup(const Context& context,
                                                             ports::Backups& backups,
                                                             const model::Node& primary,
                                                             ports::BackupOrder order);

/// Makes a backup if one is due and this node is the chosen backup node.
[[nodiscard]] model::Result<void> make_due_backup(const Context& context, ports::Backups& backups);

/// Converts a Unix time to minutes since 1970 in local time, in which schedules are written.
[[nodiscard]] std::int64_t local_minutes(std::int64_t time);

}  // namespace pgmahout::act
