#include "node/act/backup/late_wal.hpp"

#include "model/parse.hpp"
#include "node/act/backup/note.hpp"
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
  model::Result<void> all;
  for (const auto& name : archived_in(directory)) {
    if (name.starts_with('.')) continue;  // is being written
    auto done = backups.push(cluster, directory / name, context.deadline.within(kLatePushTimeout));
    if (done) done = ports::remove_tree(directory / name);
    if (done) continue;
    // One file that the repository refuses must not hold up the others.
    if (!backups.list(cluster, context.deadline.within(kLatePushTimeout))) return done;
    if (all) all = done;
  }
  return all;
}

model::Result<void> send_recorded(const Context& context, const fs::path& record) {
  const std::string name = record.filename();
  const auto identifier = model::parse_number<std::uint64_t>(name);
  const auto directory = ports::read_file(record);
  if (!identifier || !directory || !directory->ends_with("-" + name)) return {};
  std::error_code failure;
  const auto age = fs::file_time_type::clock::now() - fs::last_write_time(record, failure);
  auto done = send_all(context, *directory, {*identifier});
  if (done && age < kLongestFilling) return done;
  if (!done) {
    if (spare_bytes(*directory) >= 0) return done;
    context.log.error("the WAL in {} is given up, because the disk is nearly full", *directory);
  }
  return ports::remove_tree(*directory).and_then([&] { return ports::remove_tree(record); });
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
  model::Result<void> all;
  for (const auto& name : archived_in(late_wal_records(context)))
    if (auto done = send_recorded(context, late_wal_records(context) / name); !done) all = done;
  note_late_wal(context, all ? "" : all.error().what);
  return all;
}

}  // namespace pgmahout::act
