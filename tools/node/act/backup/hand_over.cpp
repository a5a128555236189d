#include "node/act/backup/hand_over.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <map>
#include <ranges>

#include "model/json.hpp"
#include "model/repositories.hpp"
#include "node/act/backup/former_clusters.hpp"
#include "node/act/backup/note.hpp"
#include "node/act/backup/own_repository.hpp"
#include "node/act/backup/queue.hpp"
#include "node/act/backup/repository.hpp"
#include "ports/files.hpp"
#include "settings/backup_target.hpp"

namespace pgmahout::act {

namespace {

namespace fs = std::filesystem;

constexpr const char* kOwnRepositoryRecord = "own_repository";
constexpr const char* kLeftRepositoriesRecord = "left_repositories";
constexpr ports::Duration kFileTimeout{120000};
constexpr ports::Duration kListingTimeout{600000};

std::string own_repository(const Context& context) {
  return context.cluster.repository_node() == &context.self
             ? settings::repository_on_node(context.cluster)
             : "";
}

model::Result<void> put_all(const Context& context, const fs::path& from,
                            const std::vector<std::string>& names) {
  const auto backups = backups_of(context);
  for (const auto& some : names | std::views::chunk(ports::local::kWalProcesses))
    for (const auto& done : ports::at_once(context.runner, some, [&](const std::string& name) {
           return backups.put(from / name, name, context.deadline.within(kFileTimeout));
         }))
      if (!done) return done;
  return {};
}

// Its backups count from the last file on, which is backup.info. Returns false if the passphrase is
// new, or the other repository has backups of that cluster already: the keys then differ.
model::Result<bool> copy_cluster(const Context& context, const fs::path& from,
                                 const std::string& cluster) {
  if (!backups_of(context).can_read(from, cluster, context.deadline.within(kFileTimeout)))
    return false;
  std::vector<std::string> files;
  std::vector<std::string> indexes;
  bool is_there = false;
  for (const auto& folder : {"archive/" + cluster, "backup/" + cluster}) {
    const auto there =
        backups_of(context).names_below(folder, context.deadline.within(kListingTimeout));
    if (!there) return std::unexpected(there.error());
    is_there = there->contains("backup.info");
    std::error_code failure;
    for (fs::recursive_directory_iterator each(from / folder, failure), end;
         !failure && each != end; each.increment(failure)) {
      const std::string name = each->path().lexically_relative(from / folder);
      if (!each->is_regular_file() || each->is_symlink()) continue;
      const bool is_index = name.starts_with("archive.info") || name.starts_with("backup.info");
      if (!there->contains(name)) (is_index ? indexes : files).push_back(folder + "/" + name);
    }
    if (failure)
      return std::unexpected(
          model::Error{.what = "cannot read " + (from / folder).string() + ": " + failure.message(),
                       .node = context.self.name});
  }
  if (is_there) return files.empty();
  std::ranges::sort(indexes, {},
                    [](const std::string& name) { return name.ends_with("/backup.info"); });
  auto done = put_all(context, from, files);
  for (const auto& name : indexes)
    if (done) done = put_all(context, from, {name});
  return done.transform([] { return true; });
}

// By directory, since when it gets no more backups.
std::map<std::string, std::int64_t> left_repositories(const Context& context) {
  const auto text = context.store.read(kLeftRepositoriesRecord).value_or(std::nullopt);
  const auto record = model::parse_json(text.value_or("{}"));
  std::map<std::string, std::int64_t> left;
  for (const auto& [directory, since] : record.items())
    if (since.is_number_integer()) left[directory] = since;
  return left;
}

// Its own folder stays if the one above is root's, as a mount point is.
model::Result<void> remove_repository(const fs::path& repository) {
  const auto done = ports::remove_tree(repository);
  std::error_code failure;
  return done || fs::is_empty(repository, failure) ? model::Result<void>{} : done;
}

bool has_backup(const Context& context) {
  auto backups = backups_of(context);
  const auto there = list_own(within(context, kFileTimeout), backups);
  return there && !there->empty();
}

// A mount or a link can give one directory two names.
model::Result<bool> is_in_use(const Context& context, const fs::path& repository) {
  std::error_code failure;
  if (!fs::exists(repository, failure)) return false;
  const auto name =
      fmt::format("probe.{}", context.deadline.clock().wall_time().time_since_epoch().count());
  const auto probe = repository / kFormerClusters / name;
  auto done = ports::make_directories(probe.parent_path());
  if (done) done = ports::write_file(probe, "");
  if (!done) return std::unexpected(done.error());
  model::Result<bool> is_seen = false;
  for (const auto& cluster : model::by_repository(context.cluster))
    if (is_seen == false)
      is_seen = backups_of(with_cluster(context, cluster))
                    .names_below(kFormerClusters, context.deadline.within(kFileTimeout))
                    .transform([&](const auto& names) { return names.contains(name); });
  std::ignore = ports::remove_tree(probe);
  return is_seen;
}

}  // namespace

model::Result<void> hand_backups_over(const Context& context) {
  const auto noted = context.store.read(kOwnRepositoryRecord);
  if (!noted || !*noted || **noted == own_repository(context)) return model::without_value(noted);
  const fs::path from = **noted;
  bool is_whole = true;
  for (const auto& cluster : archived_in(from / "backup")) {
    const auto copied = copy_cluster(context, from, cluster);
    if (!copied) return std::unexpected(copied.error());
    is_whole = is_whole && *copied;
  }
  const auto stays = is_in_use(context, from);
  if (!stays || *stays)
    return stays ? context.store.remove(kOwnRepositoryRecord) : model::without_value(stays);
  model::Result<void> done;
  if (is_whole) {
    for (const auto& mark : archived_in(from / kFormerClusters))
      if (done) done = put_all(context, from, {fmt::format("{}/{}", kFormerClusters, mark)});
    if (done) done = remove_repository(from);
  } else {
    context.log.warn(
        "the backups in {} stay there until they expire: the new repository has another "
        "passphrase, or backups of this cluster already",
        from.string());
    auto left = left_repositories(context);
    left[from.string()] =
        std::chrono::system_clock::to_time_t(context.deadline.clock().wall_time());
    done = context.store.write(kLeftRepositoriesRecord, model::to_line(left));
  }
  return done ? context.store.remove(kOwnRepositoryRecord) : done;
}

model::Result<void> expire_left_repositories(const Context& context) {
  const auto kept_since = std::chrono::system_clock::to_time_t(
      context.deadline.clock().wall_time() - std::chrono::days(context.cluster.backup.keep_days));
  auto left = left_repositories(context);
  for (const auto& [directory, since] : std::map(left)) {
    const auto disk = disk_of(directory);
    // They may be the last backups, which only a disk that is nearly full takes.
    const bool is_urgent = disk.free < disk.least();
    if (!is_urgent && (since >= kept_since || !has_backup(context))) continue;
    const auto stays = is_in_use(context, directory);
    if (!stays) return std::unexpected(stays.error());
    if (!*stays) {
      if (auto done = remove_repository(directory); !done) return done;
      context.log.warn("the former backups in {} are deleted", directory);
      if (is_urgent) note_shortened(context);
    }
    left.erase(directory);
    if (auto done = context.store.write(kLeftRepositoriesRecord, model::to_line(left)); !done)
      return done;
  }
  return {};
}

model::Result<void> note_own_repository(const Context& context) {
  const auto own = own_repository(context);
  return own.empty() ? model::Result<void>{} : context.store.write(kOwnRepositoryRecord, own);
}

}  // namespace pgmahout::act
