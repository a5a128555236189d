#include "node/act/backup/late_wal.hpp"

#include "model/parse.hpp"
#include "node/act/backup/queue.hpp"
#include "node/act/backup/repository.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace {

namespace fs = std::filesystem;

constexpr ports::Duration kLatePushTimeout{120000};
constexpr std::chrono::hours kLongestFilling{1};

// A record for each cluster names its directory, because each major version has its own archive.
fs::path late_wal_records(const Context& context) {
  return model::backup_locks(context.layout, context.cluster.backup) + "/late";
}

model::Result<void> send_all(const Context& context, const fs::path& directory,
                             const model::SystemIdentifier& cluster) {
  auto backups = backups_of(context);
  for (const auto& name : archived_in(directory)) {
    if (name.starts_with('.')) continue;  // is being written
    auto done = backups.push(cluster, directory / name, context.deadline.within(kLatePushTimeout));
    if (done) done = ports::remove_tree(directory / name);
    if (!done) return done;
  }
  return {};
}

}  // namespace

model::Result<fs::path> late_wal_directory(const Context& context,
                                           const model::SystemIdentifier& cluster) {
  const fs::path directory = waiting_directory(context) + "-" + to_string(cluster);
  auto done = ports::make_directories(directory);
  if (done) done = ports::make_directories(late_wal_records(context));
  if (done)
    done = ports::write_file(late_wal_records(context) / to_string(cluster), directory.string());
  return done.transform([&] { return fs::path(directory); });
}

model::Result<void> send_late_wal(const Context& context) {
  for (const auto& name : archived_in(late_wal_records(context))) {
    const auto record = late_wal_records(context) / name;
    const auto identifier = model::parse_number<std::uint64_t>(name);
    const auto directory = ports::read_file(record);
    if (!identifier || !directory || !directory->ends_with("-" + name)) continue;
    auto done = send_all(context, *directory, {*identifier});
    if (!done && spare_bytes(*directory) < 0) {
      context.log.error("the WAL in {} is given up, because the disk is nearly full", *directory);
      done = ports::remove_tree(*directory);
    }
    if (!done) return done;
    std::error_code failure;
    if (fs::file_time_type::clock::now() - fs::last_write_time(record, failure) < kLongestFilling)
      continue;
    done = ports::remove_tree(*directory);
    if (done) done = ports::remove_tree(record);
    if (!done) return done;
  }
  return {};
}

}  // namespace pgmahout::act
