#include "decide/backup/holes.hpp"

#include <algorithm>
#include <limits>
#include <map>

#include "decide/backup/choice.hpp"
#include "model/moment.hpp"
#include "model/wal_file.hpp"

namespace pgmahout::decide {

namespace {

// Segment number -> arrival time, for the files on that timeline history.
std::map<std::uint64_t, std::int64_t> on_history(const std::vector<model::ArchivedWal>& wal,
                                                 const model::TimelineHistory& history,
                                                 std::uint64_t segment_bytes) {
  std::map<std::uint64_t, std::int64_t> came;
  for (const auto& each : wal) {
    const auto file = model::parse_wal_name(each.name, segment_bytes);
    if (file && *file == model::file_on(history, file->number, segment_bytes))
      came[file->number] = each.came;
  }
  return came;
}

}  // namespace

model::BackupHoles holes_in(const model::StoredBackups& there,
                            const std::vector<model::ArchivedWal>& wal,
                            const model::TimelineHistory& history, std::uint64_t segment_bytes,
                            model::Lsn since) {
  model::BackupHoles holes;
  const auto usable = backups_on_history(there, history);
  if (usable.empty() || segment_bytes == 0) return holes;
  std::uint64_t wanted = std::max(usable.front().begin, since).bytes / segment_bytes;
  std::int64_t until = usable.front().began;
  for (const auto& backup : usable)
    if (backup.begin <= since) until = backup.began;
  const auto came = on_history(wal, history, segment_bytes);
  const auto add_hole = [&](std::uint64_t behind) {
    const model::Lsn begin{wanted * segment_bytes};
    const auto next = std::ranges::find_if(usable, [&](const model::StoredBackup& backup) {
      return backup.begin.bytes / segment_bytes >= behind;
    });
    if (holes.empty() || (!holes.back().is_open() && holes.back().end <= begin))
      holes.push_back({.from = until, .begin = begin});
    holes.back().to = next == usable.end() ? 0 : next->ended;
    holes.back().end = next == usable.end() ? model::Lsn{} : next->end.lsn;
  };
  for (auto file = came.lower_bound(wanted); file != came.end(); ++file) {
    if (file->first > wanted) add_hole(file->first);
    wanted = file->first + 1;
    until = file->second;
  }
  if (wanted * segment_bytes < usable.back().end.lsn.bytes)
    add_hole(std::numeric_limits<std::uint64_t>::max());
  return holes;
}

bool has_open_hole(const model::BackupHoles& holes) {
  return std::ranges::any_of(holes, &model::BackupHole::is_open);
}

std::string hole_in_words(const std::string& from, const std::string& to) {
  return "the backups lack WAL: no restore gets to a moment " +
         (to.empty() ? "after " + from : "between " + from + " and " + to);
}

std::string hole_in_words(const model::BackupHole& hole) {
  return hole_in_words(model::moment_in_words(hole.from),
                       hole.is_open() ? "" : model::moment_in_words(hole.to));
}

}  // namespace pgmahout::decide
