#include "node/act/rejoin/discarded_timelines.hpp"

#include <algorithm>
#include <expected>
#include <filesystem>
#include <vector>

#include "model/wal_file.hpp"
#include "node/act/backup/queue.hpp"
#include "ports/clock.hpp"
#include "ports/files.hpp"

namespace pgmahout::act::rejoin {

namespace fs = std::filesystem;

namespace {

constexpr const char* kUndone = ".undone";

bool went(const model::TimelineHistory& history, model::Timeline timeline) {
  return history.timeline == timeline ||
         std::ranges::contains(history.ancestors, timeline, &model::TimelineSwitch::from);
}

// The name of every WAL segment, backup label and history file begins with its timeline.
std::vector<std::string> beginnings(const model::TimelineHistory& own,
                                    const model::TimelineHistory& primary) {
  std::vector<model::Timeline> undone{own.timeline};
  for (const auto& each : own.ancestors) undone.push_back(each.from);
  const auto parted = std::ranges::mismatch(own.ancestors, primary.ancestors).in1;
  // After the fork, a number that the primary has also used denotes a different timeline here.
  std::erase_if(undone, [&](model::Timeline timeline) {
    if (went(primary, timeline)) return parted == own.ancestors.end() || timeline <= parted->from;
    return timeline <= primary.timeline;
  });
  std::vector<std::string> names;
  for (const auto timeline : undone)
    names.push_back(history_file_name(timeline).substr(0, model::kTimelineDigits));
  return names;
}

bool begins_with_one(const std::string& name, const std::vector<std::string>& beginnings) {
  return !name.ends_with(kUndone) && std::ranges::any_of(beginnings, [&](const auto& beginning) {
    return name.starts_with(beginning);
  });
}

// A missing directory counts as empty.
template <typename Wanted>
std::expected<std::vector<fs::path>, std::error_code> list(const fs::path& directory,
                                                           Wanted&& wanted) {
  std::vector<fs::path> files;
  std::error_code failure;
  for (const auto& entry : fs::directory_iterator(directory, failure))
    if (wanted(entry.path().filename().string())) files.push_back(entry.path());
  if (failure && failure != std::errc::no_such_file_or_directory) return std::unexpected(failure);
  return files;
}

model::Error cannot(const Context& context, const std::string& what, const std::error_code& why) {
  return {
      .kind = model::ErrorKind::failed,
      .what = "cannot " + what + ": " + why.message(),
      .node = context.self.name,
      .hint =
          "archived files of a discarded timeline keep the server from starting: move them away"};
}

template <typename Wanted>
model::Result<void> remove_from(const Context& context, const fs::path& directory,
                                Wanted&& wanted) {
  const auto files = list(directory, wanted);
  if (!files) return std::unexpected(cannot(context, "list " + directory.string(), files.error()));
  if (files->empty()) return {};
  for (const auto& file : *files)
    if (auto done = ports::remove_tree(file); !done) return done;
  return ports::sync_directory(directory);
}

}  // namespace

model::Result<void> undo_archived(const Context& context, const model::TimelineHistory& own,
                                  const model::TimelineHistory& primary) {
  const auto undone = beginnings(own, primary);
  if (undone.empty()) return {};
  const fs::path& archive = context.cluster.postgresql.archive_directory;
  const auto is_undone = [&](const std::string& name) { return begins_with_one(name, undone); };
  for (const auto& queue : waiting_directories(context))
    if (auto done = remove_from(context, queue, is_undone); !done) return done;
  const auto files = list(archive, is_undone);
  if (!files) return std::unexpected(cannot(context, "list " + archive.string(), files.error()));
  if (files->empty()) return {};
  const std::string suffix = "." + ports::timestamp(context.deadline.clock()) + kUndone;
  for (const auto& file : *files) {
    std::error_code failure;
    fs::rename(file, file.string() + suffix, failure);
    if (failure) return std::unexpected(cannot(context, "rename " + file.string(), failure));
    context.log.warn("{} belongs to a discarded timeline: renamed to *{}", file.string(), suffix);
  }
  return ports::sync_directory(archive);
}

model::Result<void> remove_newer_wal(const Context& context, model::Timeline primary) {
  const fs::path wal = fs::path(context.cluster.postgresql.data_directory) / "pg_wal";
  const auto is_newer = [&](const std::string& name) {
    const auto number = model::parse_hex(name.substr(0, model::kTimelineDigits));
    return name.size() > model::kTimelineDigits && number && *number > primary.number;
  };
  for (const auto& directory : {wal, wal / "archive_status"})
    if (auto done = remove_from(context, directory, is_newer); !done) return done;
  return {};
}

}  // namespace pgmahout::act::rejoin
