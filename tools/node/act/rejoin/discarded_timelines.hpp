#pragma once

#include "model/wal_position.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act::rejoin {

/// Renames the files of timelines about to be discarded to NAME.<time>.undone, in this node's
/// archive. These are the timelines of the node's history that the primary's history lacks, and
/// that are newer than the primary's or share a number with one of its timelines. Otherwise:
/// - a server follows the newest timeline whose history file its restore_command finds, and exits
/// if that timeline is not on its own history (rescanLatestTimeLine(), readRecoverySignalFile() and
/// the code after it in xlogrecovery.c);
/// - the files that the next promotion archives under these names would be refused.
/// They also leave the queue for the backups, where they would pass for a later timeline's files.
[[nodiscard]] model::Result<void> undo_archived(const Context& context,
                                                const model::TimelineHistory& own,
                                                const model::TimelineHistory& primary);

/// Removes files of timelines newer than the primary's from pg_wal. After a rewind they are not
/// needed: the diverged WAL was saved, and the primary has the rest. Such a file for the segment
/// being received would make the node appear to be on that timeline.
[[nodiscard]] model::Result<void> remove_newer_wal(const Context& context, model::Timeline primary);

}  // namespace pgmahout::act::rejoin
