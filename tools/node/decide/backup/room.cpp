#include "node/decide/backup/room.hpp"

#include <algorithm>

namespace pgmahout::decide {

namespace {

std::uint64_t last_size(const model::StoredBackups& there, model::BackupKind kind) {
  const auto last = std::ranges::find_last(there, kind, &model::StoredBackup::kind);
  return last.empty() ? 0 : last.front().stored_bytes;
}

}  // namespace

// Twice what the slot of an absent standby may keep.
std::uint64_t RepositoryDisk::wanted() const { return size / 5; }

// Above the limit at which archive_wal drops WAL.
std::uint64_t RepositoryDisk::least() const { return std::min(size / 8, std::uint64_t{8} << 30U); }

ForRoom make_room(const RepositoryDisk& disk, const model::StoredBackups& there,
                  std::uint64_t taken) {
  constexpr auto kFull = model::BackupKind::full;
  if (disk.free >= disk.wanted()) return ForRoom::nothing;
  if (std::ranges::count(there, kFull, &model::StoredBackup::kind) > 1)
    return ForRoom::expire_oldest;
  if (disk.free < disk.least()) return ForRoom::delete_all;
  // A history that takes next to nothing is not worth giving up.
  const bool pays =
      !there.empty() && taken > 2 * last_size(there, kFull) && taken > disk.size / 100;
  return pays && has_room_for(disk, there, kFull) ? ForRoom::new_full : ForRoom::nothing;
}

bool has_room_for(const RepositoryDisk& disk, const model::StoredBackups& there,
                  model::BackupKind kind) {
  return disk.free >
         disk.least() + std::max(last_size(there, kind), disk.outgrown + disk.outgrown / 4);
}

}  // namespace pgmahout::decide
