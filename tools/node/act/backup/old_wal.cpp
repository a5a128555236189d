#include "node/act/backup/old_wal.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <span>

#include "model/wal_file.hpp"
#include "node/act/long_work.hpp"
#include "node/ports/local/pgbackrest.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace fs = std::filesystem;

std::vector<std::string> OldWal::names_on(const model::TimelineHistory& history,
                                          std::uint64_t first, std::uint64_t end) const {
  std::vector<std::string> names;
  for (auto number = first; number < end; ++number)
    names.push_back(
        model::wal_name(model::file_on(history, number, segment_bytes_), segment_bytes_));
  return names;
}

// A server may be waiting for the file, so it gets its final name only when complete.
model::Result<void> OldWal::fetch_one(const std::string& name) const {
  constexpr ports::Duration kWalFetchTimeout{20000};
  const fs::path wal = fs::path(data_) / "pg_wal";
  // PostgreSQL removes files with this prefix after a crash.
  const fs::path draft = wal / ("xlogtemp." + name);
  const fs::path own = fs::path(context_.cluster.postgresql.archive_directory) / name;
  model::Result<bool> found;
  const auto deadline = context_.deadline.within(kWalFetchTimeout);
  const auto is_settled = [&] {
    found = backups_.fetch(cluster_, data_, name, draft, deadline);
    return !found || *found;
  };
  std::error_code failure;
  fs::remove(draft, failure);
  // The primary may have archived it a moment ago.
  if (fs::exists(own, failure) && ports::copy_file(own, draft))
    found = true;
  else
    (void)ports::wait_until(is_settled, deadline.within(kWalFetchTimeout / 4),
                            ports::Duration{1000});
  if (found && *found) fs::rename(draft, wal / name, failure);
  if (found && *found && !failure) return {};
  std::error_code ignored;
  fs::remove(draft, ignored);
  if (!found) return std::unexpected(found.error());
  return std::unexpected(
      model::Error{.what = *found ? "cannot put " + name + " in place: " + failure.message()
                                  : "the backups lack " + name,
                   .node = context_.self.name});
}

model::Result<void> OldWal::fetch_all(const std::vector<std::string>& names) {
  constexpr std::uint64_t kStaysFree = std::uint64_t{1} << 30U;
  if (names.empty()) return {};
  const std::uint64_t bytes = names.size() * segment_bytes_;
  std::error_code failure;
  const auto room = fs::space(data_ + "/pg_wal", failure).available;
  if (bytes > most_ || bytes + kStaysFree > room)
    return std::unexpected(model::Error{
        .what = fmt::format("{} MiB of WAL are needed, more than {}", bytes >> 20U,
                            bytes > most_ ? "a copy of all data" : "the disk has space for"),
        .node = context_.self.name});
  most_ -= bytes;
  const auto at_a_time = static_cast<std::size_t>(
      std::max(context_.cluster.backup.processes, ports::local::kWalProcesses));
  WorkReport report(context_, Work::replay, "fetching old WAL");
  report.tell(0, bytes);
  for (std::span left(names); !left.empty();) {
    const auto some = left.first(std::min(at_a_time, left.size()));
    for (const auto& done : ports::at_once(
             context_.runner, some, [&](const std::string& name) { return fetch_one(name); }))
      if (!done) return done;
    left = left.subspan(some.size());
    report.tell(bytes - left.size() * segment_bytes_, bytes);
  }
  context_.log.info("fetched {} files of old WAL", names.size());
  return {};
}

model::Result<void> OldWal::fetch(const model::TimelineHistory& history, std::uint64_t first,
                                  std::uint64_t end) {
  return fetch_all(names_on(history, first, end));
}

model::Result<void> OldWal::fetch_absent(const model::TimelineHistory& history, std::uint64_t first,
                                         std::uint64_t end) {
  auto names = names_on(history, first, end);
  std::erase_if(names,
                [&](const std::string& name) { return fs::exists(data_ + "/pg_wal/" + name); });
  std::ranges::reverse(names);
  return fetch_all(names);
}

model::Result<void> OldWal::reach(const model::Node& primary, const model::TimelineHistory& history,
                                  model::Lsn from) {
  // Loop, because the primary's checkpoints keep removing WAL, up to this node's slot.
  for (auto next = from.bytes / segment_bytes_;;) {
    const auto oldest = oldest_wal_of(context_, primary, history, segment_bytes_);
    if (!oldest || next >= *oldest) return {};
    if (auto done = fetch(history, next, *oldest); !done) return done;
    next = *oldest;
  }
}

// The oldest file is not the answer: stray files of earlier timelines can remain for a long time.
std::optional<std::uint64_t> oldest_wal_of(const Context& context, const model::Node& primary,
                                           const model::TimelineHistory& history,
                                           std::uint64_t segment_bytes) {
  constexpr ports::Duration kWalListTimeout{3000};
  const auto rows =
      ports::query(context.sql, superuser_at(context, primary),
                   {"SELECT name, redo_lsn FROM pg_ls_waldir(), pg_control_checkpoint()", {}},
                   context.deadline.within(kWalListTimeout));
  if (!rows || rows->rows.empty()) return std::nullopt;
  const auto redo = model::parse_lsn(rows->rows.front().back().value_or(""));
  if (!redo) return std::nullopt;
  std::set<std::string> names;
  for (const auto& row : rows->rows) names.insert(row.front().value_or(""));
  auto oldest = redo->bytes / segment_bytes;
  while (oldest > 0 && names.contains(model::wal_name(
                           model::file_on(history, oldest - 1, segment_bytes), segment_bytes)))
    --oldest;
  return oldest;
}

}  // namespace pgmahout::act
