#pragma once

#include "model/backup.hpp"
#include "model/error.hpp"
#include "model/timeline.hpp"

namespace pgmahout::decide {

/// The backups that lie on the way to that timeline. PostgreSQL finds no way on from the others,
/// which the cluster has left behind.
[[nodiscard]] model::KeptBackups on_the_way(const model::KeptBackups& there,
                                            const model::TimelineHistory& way);

/// The backup that a restore to there begins with: the last one that was whole before that moment,
/// and that lies on the way to the timeline. Kind refused: there is none.
[[nodiscard]] model::Result<model::KeptBackup> choose_backup(const model::KeptBackups& there,
                                                             const model::TimelineHistory& way,
                                                             const model::RestoreTarget& target);

/// Where a restore begins, and the way that it goes.
struct RestoreSource {
  model::KeptBackup backup;
  model::Timeline timeline;
  model::Timeline newest;       ///< that the backups know of
  model::RestoreTarget target;  ///< as PostgreSQL is told it
  bool has_all_since = true;    ///< no WAL is missing behind that backup
};

/// Finds them for that moment. Kind refused, with the nearest moments that work: it is before the
/// oldest backup, or in a hole.
[[nodiscard]] model::Result<RestoreSource> choose_source(const model::BackupSurvey& survey,
                                                         const model::RestoreTarget& target);

/// The moment that a trial restores: the present one time in four, else any since the oldest backup
/// or the last hole. `chance` is a random number.
[[nodiscard]] std::int64_t moment_to_try(const model::BackupSurvey& survey, std::int64_t now,
                                         std::uint64_t chance);

}  // namespace pgmahout::decide
