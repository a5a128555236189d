#pragma once

#include <optional>
#include <string>

#include "model/backup.hpp"
#include "model/node_report.hpp"
#include "node/act/backup/queue.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// Reads the records that the functions below write, for the status.
[[nodiscard]] model::BackupNote noted_backups(const Context& context);

/// Records the latest backup and clears any failure.
void note_last_backup(const Context& context, const model::StoredBackups& there);

/// Records that backups were deleted before their time.
void note_shortened(const Context& context);

/// Records why the due backup failed. Keeps the time of the first failure.
void note_missing_backup(const Context& context, const std::string& why);

/// Clears any failure, because another node makes the backups now.
void note_no_backup_here(const Context& context);

/// This node's last test restore, if any.
[[nodiscard]] std::optional<model::TestRestoreNote> noted_test_restore(const Context& context);

void note_test_restore(const Context& context, const model::TestRestoreNote& test_restore);

/// Records the earliest restorable moment and the latest WAL gap.
void note_window(const Context& context, const model::SystemIdentifier& cluster,
                 const model::BackupSurvey& survey);

/// Records since when and why pushing WAL fails. Both are empty while it works.
void note_waiting_wal(const Context& context, const std::string& since, const std::string& why,
                      const WalQueue& queue);

/// Records why the WAL that a restore or an upgrade has left cannot be pushed; empty: it can.
void note_late_wal(const Context& context, const std::string& why);

/// The results of this node's last survey that the next one builds on.
struct EarlierSurvey {
  std::optional<model::WalPosition> checked;
  std::optional<model::BackupHole> hole;  ///< the last that a backup has closed
};

[[nodiscard]] EarlierSurvey noted_survey(const Context& context,
                                         const model::SystemIdentifier& cluster);

}  // namespace pgmahout::act
