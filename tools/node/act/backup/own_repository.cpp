#include "node/act/backup/own_repository.hpp"

#include <filesystem>
#include <ranges>

#include "model/amounts.hpp"
#include "model/parse.hpp"
#include "node/act/backup/aside.hpp"
#include "node/act/backup/note.hpp"
#include "node/act/backup/repository.hpp"
#include "node/act/poll_until_stopped.hpp"
#include "node/decide/backup/room.hpp"
#include "ports/files.hpp"
#include "settings/backup_target.hpp"

namespace pgmahout::act {

namespace {

namespace fs = std::filesystem;

constexpr const char* kOutgrownRecord = "backup_outgrown";
constexpr ports::Duration kRoomInterval{2000};
constexpr ports::Duration kRoomTimeout{120000};
// A tight disk may stay so for months.
constexpr ports::Duration kTightInterval{60000};

bool has_repository(const Context& context) {
  return context.cluster.repository_node() == &context.self;
}

decide::RepositoryDisk repository_disk(const Context& context) {
  auto disk = disk_of(fs::path(settings::repository_on_node(context.cluster)).parent_path());
  const auto noted = context.store.read(kOutgrownRecord).value_or(std::nullopt);
  disk.outgrown = model::parse_number<std::uint64_t>(noted.value_or("")).value_or(0);
  return disk;
}

std::uint64_t bytes_below(const fs::path& directory) {
  std::uint64_t bytes = 0;
  std::error_code failure;
  std::error_code gone;
  for (fs::recursive_directory_iterator each(directory, failure), end; !failure && each != end;
       each.increment(failure))
    if (const auto size = each->file_size(gone); !gone) bytes += size;
  return bytes;
}

std::vector<fs::path> folders_below(const fs::path& directory) {
  std::vector<fs::path> folders;
  std::error_code failure;
  for (const auto& each : fs::directory_iterator(directory, failure))
    if (each.is_directory(failure) && !each.is_symlink(failure)) folders.push_back(each.path());
  return folders;
}

class RoomKeeper {
 public:
  explicit RoomKeeper(const Context& context)
      : context_(context),
        top_(settings::repository_on_node(context.cluster)),
        backups_(backups_of(context)) {}

  void poll() {
    const auto disk = repository_disk(context_);
    const auto now = context_.deadline.clock().now();
    // The copy of a test restore goes by itself.
    std::error_code failure;
    const bool may_wait = now < again_ || fs::exists(scratch_directory(context_), failure);
    if (disk.free >= disk.wanted() || (disk.free >= disk.least() && may_wait)) return;
    const auto freed = shorten(within(context_, kRoomTimeout), disk);
    if (!freed.value_or(false)) again_ = now + kTightInterval;
    if (!freed) context_.log.warn("cannot shorten the backups: {}", to_string(freed.error()));
    if (!freed.value_or(false)) return;
    context_.log.warn("only {} of the disk were free: the oldest backups are deleted",
                      model::human_bytes(disk.free));
    note_shortened(context_);
    if (const auto left = survey_own(context_, backups_)) note_last_backup(context_, left->backups);
  }

 private:
  // Returns whether anything was deleted.
  model::Result<bool> shorten(const Context& bounded, const decide::RepositoryDisk& disk) {
    const auto cluster = data_identifier(bounded);
    if (!cluster) return std::unexpected(cluster.error());
    const auto there = backups_.list(*cluster, bounded.deadline);
    if (!there) return std::unexpected(there.error());
    const bool is_urgent = disk.free < disk.least();
    const auto own = to_string(*cluster);
    if ((is_urgent || !there->empty()) && remove_other_clusters(own)) return true;
    if (const auto unfinished = unfinished_backups(own); is_urgent && !unfinished.empty()) {
      note_outgrown(std::ranges::max(unfinished | std::views::transform(bytes_below)));
      return backups_.interrupt(*cluster, bounded.deadline).transform([&] {
        return remove_all(unfinished);
      });
    }
    const auto step = decide::make_room(disk, *there, 0);
    if (step == decide::ForRoom::expire_oldest) {
      const auto fulls =
          std::ranges::count(*there, model::BackupKind::full, &model::StoredBackup::kind);
      return backups_.expire(*cluster, static_cast<std::size_t>(fulls - 1), bounded.deadline)
          .transform([] { return true; });
    }
    if (step != decide::ForRoom::delete_all) return false;
    if (!there->empty())
      note_outgrown(std::ranges::max(*there, {}, &model::StoredBackup::stored_bytes).stored_bytes);
    // pgBackRest keeps its last backup. It forgets those whose folders are gone.
    auto folders = folders_below(top_ / "backup" / own);
    for (const auto& version : folders_below(top_ / "archive" / own))
      folders.append_range(folders_below(version));
    remove_all(folders);
    if (there->empty()) return false;
    return backups_.expire(*cluster, 1, bounded.deadline).transform([] { return true; });
  }

  // Those of an earlier major version, or of a cluster that a restore has replaced.
  [[nodiscard]] bool remove_other_clusters(const std::string& own) const {
    auto folders = folders_below(top_ / "backup");
    folders.append_range(folders_below(top_ / "archive"));
    std::erase_if(folders, [&](const fs::path& each) { return each.filename() == own; });
    return remove_all(folders);
  }

  [[nodiscard]] std::vector<fs::path> unfinished_backups(const std::string& own) const {
    auto folders = folders_below(top_ / "backup" / own);
    std::erase_if(folders, [](const fs::path& each) {
      std::error_code failure;
      return each.filename() == "backup.history" || fs::exists(each / "backup.manifest", failure);
    });
    return folders;
  }

  // Without its size the next backup would fill the disk just as far.
  void note_outgrown(std::uint64_t bytes) const {
    if (const auto done = context_.store.write(kOutgrownRecord, std::to_string(bytes)); !done)
      context_.log.warn("{}", to_string(done.error()));
  }

  static bool remove_all(const std::vector<fs::path>& folders) {
    return std::ranges::count_if(folders, [](const fs::path& each) {
             return ports::remove_tree(each).has_value();
           }) > 0;
  }

  const Context& context_;
  fs::path top_;
  ports::local::PgBackRest backups_;
  ports::TimePoint again_;
};

}  // namespace

decide::RepositoryDisk disk_of(const std::string& directory) {
  std::error_code failure;
  const auto space = fs::space(directory, failure);
  if (failure) return {};
  return {.size = space.capacity - space.free + space.available, .free = space.available};
}

void note_backup_fitted(const Context& context) {
  if (has_repository(context)) std::ignore = context.store.remove(kOutgrownRecord);
}

void keep_room_for_data(const Context& context) {
  if (!has_repository(context)) return;
  if (const auto cluster = data_identifier(within(context, kRoomTimeout)))
    std::ignore = backups_of(context).allow(*cluster, context.deadline.within(kRoomTimeout));
  RoomKeeper keeper(context);
  poll_until_stopped(keeper, context.deadline, kRoomInterval);
}

model::Result<void> check_room_for(const Context& context, ports::Backups& backups,
                                   model::BackupKind kind) {
  if (!has_repository(context)) return {};
  const auto there = list_own(context, backups);
  const auto disk = repository_disk(context);
  if (!there || decide::has_room_for(disk, *there, kind)) return model::without_value(there);
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::refused,
      .what = "a backup would leave too little for the data: " + model::human_bytes(disk.free) +
              " of the disk are free",
      .node = context.self.name,
      .hint = "enlarge the disk, or name a place outside the nodes in pgmahout_backup_target"});
}

bool wants_new_full(const Context& context, const model::StoredBackups& there) {
  if (!has_repository(context)) return false;
  const auto disk = repository_disk(context);
  return disk.free < disk.wanted() &&
         decide::make_room(disk, there,
                           bytes_below(settings::repository_on_node(context.cluster))) ==
             decide::ForRoom::new_full;
}

}  // namespace pgmahout::act
