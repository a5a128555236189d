#include "node/act/backup/former_clusters.hpp"

#include <fmt/format.h>

#include "model/parse.hpp"
#include "model/repositories.hpp"
#include "node/act/backup/queue.hpp"
#include "node/act/backup/repository.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kMarkTimeout{60000};
constexpr ports::Duration kExpiryStandstill{600000};

std::string unsent_marks(const Context& context, const model::Backup& backup) {
  return model::backup_locks(context.layout, backup) + "/" + kFormerClusters;
}

std::string in_repository(const std::string& mark) {
  return fmt::format("{}/{}", kFormerClusters, mark);
}

}  // namespace

model::Result<void> note_former_cluster(const Context& context, const std::string& identifier) {
  const auto now = std::chrono::system_clock::to_time_t(context.deadline.clock().wall_time());
  for (const auto& cluster : model::by_repository(context.cluster)) {
    const auto folder = unsent_marks(context, cluster.backup);
    auto done = ports::make_directories(folder);
    if (done) done = ports::write_file(fmt::format("{}/{}-{}", folder, identifier, now), "\n");
    if (!done) return done;
  }
  return {};
}

model::Result<void> mark_former_clusters(const Context& context) {
  const std::filesystem::path folder = unsent_marks(context, context.cluster.backup);
  for (const auto& mark : archived_in(folder)) {
    if (mark.starts_with('.')) continue;  // is being written
    auto done = backups_of(context).put(folder / mark, in_repository(mark),
                                        context.deadline.within(kMarkTimeout));
    if (done) done = ports::remove_tree(folder / mark);
    if (!done) return done;
  }
  return {};
}

model::Result<void> unmark_cluster(const Context& context, const model::SystemIdentifier& cluster) {
  const auto backups = backups_of(context);
  const auto marks = backups.names_below(kFormerClusters, context.deadline.within(kMarkTimeout));
  if (!marks) return std::unexpected(marks.error());
  for (const auto& mark : *marks)
    if (mark.starts_with(to_string(cluster) + "-"))
      if (auto done = backups.remove(in_repository(mark), context.deadline.within(kMarkTimeout));
          !done)
        return done;
  return {};
}

// Only the last mark of a cluster counts, and none of the present one. The mark goes last, so that
// an interrupted removal is finished.
model::Result<void> expire_former_clusters(const Context& context) {
  const auto backups = backups_of(context);
  const auto marks = backups.names_below(kFormerClusters, context.deadline.within(kMarkTimeout));
  if (!marks || marks->empty()) return model::without_value(marks);
  const auto own = data_identifier(context);
  if (!own) return std::unexpected(own.error());
  const auto kept_since = std::chrono::system_clock::to_time_t(
      context.deadline.clock().wall_time() - std::chrono::days(context.cluster.backup.keep_days));
  for (auto mark = marks->begin(); mark != marks->end(); ++mark) {
    const auto identifier = mark->substr(0, mark->find('-'));
    const auto since = model::parse_number<std::int64_t>(mark->substr(mark->find('-') + 1));
    if (!since || !model::parse_number<std::uint64_t>(identifier)) continue;
    const auto next = std::next(mark);
    const bool is_void = identifier == to_string(*own) ||
                         (next != marks->end() && next->starts_with(identifier + "-"));
    if (!is_void && *since >= kept_since) continue;
    std::vector paths{in_repository(*mark)};
    if (!is_void) paths.insert(paths.begin(), {"backup/" + identifier, "archive/" + identifier});
    for (const auto& path : paths)
      if (auto done = backups.remove(path, context.deadline.within(kExpiryStandstill)); !done)
        return done;
    if (!is_void) context.log.info("the backups of the former cluster {} have expired", identifier);
  }
  return {};
}

}  // namespace pgmahout::act
