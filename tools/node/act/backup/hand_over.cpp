#include "node/act/backup/hand_over.hpp"

#include <filesystem>
#include <ranges>

#include "node/act/backup/repository.hpp"
#include "ports/files.hpp"
#include "settings/backup_target.hpp"

namespace pgmahout::act {

namespace {

namespace fs = std::filesystem;

constexpr const char* kOwnRepositoryRecord = "own_repository";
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

}  // namespace

model::Result<void> hand_backups_over(const Context& context) {
  const auto noted = context.store.read(kOwnRepositoryRecord);
  if (!noted || !*noted || **noted == own_repository(context)) return model::without_value(noted);
  const fs::path from = **noted;
  bool is_whole = true;
  std::error_code failure;
  for (const auto& cluster : fs::directory_iterator(from / "backup", failure)) {
    const auto copied = copy_cluster(context, from, cluster.path().filename());
    if (!copied) return std::unexpected(copied.error());
    is_whole = is_whole && *copied;
  }
  if (auto done = context.store.remove(kOwnRepositoryRecord); !done) return done;
  if (is_whole) return ports::remove_tree(from);
  context.log.warn(
      "the backups in {} stay there: the new repository has another passphrase, or backups of this "
      "cluster already",
      from.string());
  return {};
}

model::Result<void> note_own_repository(const Context& context) {
  const auto own = own_repository(context);
  return own.empty() ? model::Result<void>{} : context.store.write(kOwnRepositoryRecord, own);
}

}  // namespace pgmahout::act
