#pragma once

#include "model/backup.hpp"
#include "model/error.hpp"
#include "model/wal_position.hpp"

namespace pgmahout::decide {

/// The backups that lie on that timeline history. The others are on abandoned branches, from which
/// PostgreSQL cannot reach the timeline.
[[nodiscard]] model::StoredBackups backups_on_history(const model::StoredBackups& there,
                                                      const model::TimelineHistory& history);

/// The last backup on that timeline history that finished before the target. Kind refused: there is
/// none.
[[nodiscard]] model::Result<model::StoredBackup> choose_backup(
    const model::StoredBackups& there, const model::TimelineHistory& history,
    const model::RestoreTarget& target);

/// The backup that a restore starts from, and the timeline that it follows.
struct RestoreSource {
  model::StoredBackup backup;
  model::Timeline timeline;
  model::Timeline newest;       ///< the newest timeline in the repository
  model::RestoreTarget target;  ///< as passed to PostgreSQL
  bool has_all_since = true;    ///< no WAL is missing after that backup
  model::WalReach reach;
  std::uint64_t segment_bytes = model::kUsualSegmentBytes;
};

/// Chooses the source for that target. Kind refused: the target is before the oldest backup, in a
/// WAL gap or past the WAL; the hint names the nearest restorable moments.
[[nodiscard]] model::Result<RestoreSource> choose_source(const model::BackupSurvey& survey,
                                                         const model::RestoreTarget& target);

/// Why a cluster's present data could not be restored; empty if they could. `end`: where its WAL
/// ends; nullopt: a primary runs, whose last WAL is still to come.
[[nodiscard]] std::string obstacle_to_undo(const model::BackupSurvey& survey,
                                           const std::optional<model::WalPosition>& end);

/// The target of a test restore: the present one time in four, otherwise a random moment since the
/// oldest backup or the last WAL gap. `chance` is a random number.
[[nodiscard]] std::int64_t moment_to_try(const model::BackupSurvey& survey, std::int64_t now,
                                         std::uint64_t chance);

}  // namespace pgmahout::decide
