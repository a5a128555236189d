#include "node/act/backup/queue.hpp"

#include <sys/stat.h>

#include <algorithm>

#include "model/repositories.hpp"
#include "model/wal_file.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act {

namespace {

struct DirectoryUsage {
  double bytes = 0;
  int files = 0;
  std::optional<std::int64_t> oldest;
};

DirectoryUsage usage_of(const std::filesystem::path& directory) {
  DirectoryUsage pile;
  for (const auto& name : archived_in(directory)) {
    struct stat file{};
    if (stat((directory / name).c_str(), &file) != 0) continue;
    ++pile.files;
    pile.bytes += static_cast<double>(file.st_size);
    pile.oldest = std::min(pile.oldest.value_or(file.st_mtime), file.st_mtime);
  }
  return pile;
}

double room_of_archive(const model::Cluster& cluster) {
  const auto& archive = cluster.postgresql.archive_directory;
  return usage_of(archive).bytes + spare_bytes(archive);
}

}  // namespace

double spare_bytes(const std::filesystem::path& directory) {
  constexpr std::uintmax_t kStaysFree = std::uintmax_t{2} << 30U;
  std::error_code failure;
  const auto disk = std::filesystem::space(directory, failure);
  return static_cast<double>(disk.available) -
         static_cast<double>(std::min(disk.capacity / 10, kStaysFree));
}

std::string waiting_directory(const Context& context) {
  return context.cluster.postgresql.archive_directory + "/waiting" +
         context.cluster.backup.suffix();
}

std::vector<std::string> waiting_directories(const Context& context) {
  std::vector directories{waiting_directory(context)};
  for (const auto& other : model::by_other_repository(context.cluster))
    directories.push_back(waiting_directory(with_cluster(context, other)));
  return directories;
}

std::vector<std::string> archived_in(const std::filesystem::path& directory) {
  std::vector<std::string> names;
  std::error_code failure;
  for (const auto& entry : std::filesystem::directory_iterator(directory, failure))
    if (const auto name = entry.path().filename().string(); name != kDroppedWal)
      names.push_back(name);
  std::ranges::sort(names);
  return names;
}

WalQueue measure_queue(const Context& context) {
  constexpr std::int64_t kMinute = 60;
  constexpr double kYear = 365.0 * 24 * 60 * 60;
  const std::filesystem::path directory = waiting_directory(context);
  const DirectoryUsage waiting = usage_of(directory);
  std::error_code failure;
  WalQueue queue{.bytes = static_cast<std::int64_t>(waiting.bytes),
                 .dropped = std::filesystem::exists(directory / kDroppedWal, failure)};
  const auto now = std::chrono::system_clock::to_time_t(context.deadline.clock().wall_time());
  if (queue.bytes == 0 || !waiting.oldest || *waiting.oldest >= now) return queue;
  const double room = room_of_archive(context.cluster);
  if (now - *waiting.oldest > kMinute || (waiting.files > 1 && waiting.bytes > room / 4))
    queue.long_since = waiting.oldest;
  const double left = std::max(0.0, room - waiting.bytes);
  const double seconds = left / waiting.bytes * static_cast<double>(now - *waiting.oldest);
  if (seconds < kYear) queue.room_ends = now + static_cast<std::int64_t>(seconds);
  return queue;
}

std::optional<std::vector<std::string>> queued_at(const Context& context,
                                                  const model::Node& primary) {
  constexpr ports::Duration kQueueQueryTimeout{3000};
  const auto rows = ports::query(
      context.sql, superuser_at(context, primary),
      {"SELECT name FROM (SELECT pg_ls_dir($1, true, false) UNION SELECT left(name, 24)"
       "                    FROM pg_ls_archive_statusdir() WHERE name ~ '^.{24}[.]ready$') AS "
       "queued (name)"
       " WHERE length(name) = 24 AND NOT pg_is_in_recovery() ORDER BY name COLLATE \"C\"",
       {waiting_directory(context)}},
      context.deadline.within(kQueueQueryTimeout));
  return rows ? std::optional(observe::first_column(*rows)) : std::nullopt;
}

}  // namespace pgmahout::act
