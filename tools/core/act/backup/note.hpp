#pragma once

#include <optional>
#include <string>

#include "act/backup/queue.hpp"
#include "act/context.hpp"
#include "model/backup.hpp"
#include "model/node_report.hpp"

namespace pgmahout::act {

/// Reads what the functions below have noted, for the status.
[[nodiscard]] model::BackupNote noted_backups(const Context& context);

/// Notes which backup is the last, and that none is missing.
void note_last_backup(const Context& context, const model::KeptBackups& there);

/// Notes why the backup that is due cannot be made; since when stays as it was.
void note_missing_backup(const Context& context, const std::string& why);

/// Notes that this node has nothing to do with backups at the moment.
void note_no_backup_here(const Context& context);

/// The last trial of this node, or nothing.
[[nodiscard]] std::optional<model::TrialNote> noted_trial(const Context& context);

void note_trial(const Context& context, const model::TrialNote& trial);

/// Notes since when one can restore, and the last hole.
void note_window(const Context& context, const model::BackupSurvey& survey);

/// Notes since when and why WAL does not get to the backups; both empty: it does.
void note_waiting_wal(const Context& context, const std::string& since, const std::string& why,
                      const WalQueue& queue);

}  // namespace pgmahout::act
