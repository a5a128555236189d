#include "node/act/backup/queue.hpp"

#include <sys/stat.h>

#include <algorithm>

#include "model/wal_file.hpp"

namespace pgmahout::act {

namespace {

struct DirectoryUsage {
  double bytes = 0;
  std::optional<std::int64_t> oldest;
};

DirectoryUsage usage_of(const std::filesystem::path& directory) {
  DirectoryUsage pile;
  for (const auto& name : archived_in(directory)) {
    struct stat file{};
    if (stat((directory / name).c_str(), &file) != 0) continue;
    pile.bytes += static_cast<double>(file.st_size);
    pile.oldest = std::min(pile.oldest.value_or(file.st_mtime), file.st_mtime);
  }
  return pile;
}

// Same rule as archive_wal: keep a tenth of the disk or 2 GiB free, whichever is less.
double room_of_archive(const model::Postgresql& postgresql) {
  constexpr std::uintmax_t kStaysFree = std::uintmax_t{2} << 30U;
  std::error_code failure;
  const auto disk = std::filesystem::space(postgresql.archive_directory, failure);
  const double room = usage_of(postgresql.archive_directory).bytes +
                      static_cast<double>(disk.available) -
                      static_cast<double>(std::min(disk.capacity / 10, kStaysFree));
  const auto most = model::wal_kilobytes(postgresql.archive_size);
  return most < 0 ? room : std::min(room, static_cast<double>(most) * 1024);
}

}  // namespace

std::string waiting_directory(const Context& context) {
  return context.cluster.postgresql.archive_directory + "/waiting";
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
  constexpr double kYear = 365.0 * 24 * 60 * 60;
  const std::filesystem::path directory = waiting_directory(context);
  const DirectoryUsage waiting = usage_of(directory);
  std::error_code failure;
  WalQueue queue{.bytes = static_cast<std::int64_t>(waiting.bytes),
                 .dropped = std::filesystem::exists(directory / kDroppedWal, failure)};
  const auto now = std::chrono::system_clock::to_time_t(context.deadline.clock().wall_time());
  if (queue.bytes == 0 || !waiting.oldest || *waiting.oldest >= now) return queue;
  const double left = std::max(0.0, room_of_archive(context.cluster.postgresql) - waiting.bytes);
  const double seconds = left / waiting.bytes * static_cast<double>(now - *waiting.oldest);
  if (seconds < kYear) queue.room_ends = now + static_cast<std::int64_t>(seconds);
  return queue;
}

}  // namespace pgmahout::act
