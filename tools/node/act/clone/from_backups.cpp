#include "node/act/clone/from_backups.hpp"

#include <array>
#include <limits>

#include "node/act/backup/old_wal.hpp"
#include "node/act/backup/repository.hpp"
#include "node/observe/server.hpp"
#include "ports/files.hpp"

namespace pgmahout::act::clone {

namespace {

constexpr ports::Duration kPrimaryQueryTimeout{10000};

/// What a copy from the backups needs from the primary.
struct Original {
  model::ServerState state;
  std::uint64_t segment_bytes = 0;
  std::map<std::string, std::string> files;        ///< by their paths in the data directory
  std::map<std::string, std::string> tablespaces;  ///< oid -> location in the copy
};

// The primary's history files keep the copy on the cluster's timelines. Its postgresql.auto.conf
// replaces the restored one, in which pgBackRest has set restore_command.
model::Result<Original> ask_original(const Context& context, const BaseBackup& copy) {
  const auto deadline = context.deadline.within(kPrimaryQueryTimeout);
  const auto primary = superuser_at(context, copy.primary);
  auto state = observe::ask_server(context.sql, primary, deadline);
  if (!state) return std::unexpected(state.error());
  const std::array<ports::Query, 3> questions{
      {{"SELECT bytes_per_wal_segment FROM pg_control_init()", {}},
       {"SELECT path, pg_read_file(path) FROM (SELECT 'postgresql.auto.conf' UNION"
        " SELECT 'pg_wal/' || name FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{8}[.]history$'"
        " AND name <= $1 COLLATE \"C\") AS files (path)",
        {history_file_name(state->timeline)}},
       {"SELECT oid, pg_tablespace_location(oid) FROM pg_tablespace", {}}}};
  const auto answers = context.sql.run(primary, questions, deadline);
  if (!answers) return std::unexpected(answers.error());
  Original original{.state = *std::move(state),
                    .segment_bytes = std::stoull(answers->at(0).rows.at(0).at(0).value_or(""))};
  for (const auto& row : answers->at(1).rows)
    original.files[row.at(0).value_or("")] = row.at(1).value_or("");
  for (const auto& row : answers->at(2).rows)
    if (const auto to = copy.tablespaces.find(row.at(1).value_or("")); to != copy.tablespaces.end())
      original.tablespaces[row.at(0).value_or("")] = to->second;
  return original;
}

model::Result<void> bring_up_to_date(const Context& context, ports::Backups& backups,
                                     const BaseBackup& copy, const Original& original,
                                     const model::StoredBackup& backup) {
  for (const auto& [path, content] : original.files)
    if (auto done = ports::write_file(copy.directory + "/" + path, content); !done) return done;
  OldWal wal(context, backups, copy.directory, original.state.system_identifier,
             original.segment_bytes, std::numeric_limits<std::uint64_t>::max());
  const auto end = ((backup.end.lsn.bytes - 1) / original.segment_bytes) + 1;
  if (auto done =
          wal.fetch(original.state.history, backup.begin.bytes / original.segment_bytes, end);
      !done)
    return done;
  return wal.reach(copy.primary, original.state.history, {end * original.segment_bytes});
}

}  // namespace

model::Result<std::uint64_t> copy_from_backups(const Context& context, const BaseBackup& copy,
                                               const OnProgress& on_progress) {
  const auto original = ask_original(context, copy);
  if (!original) return std::unexpected(original.error());
  auto backups = backups_of(context);
  const auto& cluster = original->state.system_identifier;
  const auto there = survey(context, backups, cluster, {.timeline = original->state.timeline});
  if (!there) return std::unexpected(there.error());
  const auto source = decide::choose_source(*there, {});
  if (!source) return std::unexpected(source.error());
  const auto& backup = source->backup;
  const auto report = [&](const ports::BackupProgress& progress) {
    on_progress({.bytes = progress.bytes, .total = backup.bytes});
  };
  auto done = backups.restore(cluster,
                              {.directory = copy.directory,
                               .wal_link = copy.wal,
                               .tablespaces_of_standby = original->tablespaces,
                               .backup = backup.label,
                               .on_progress = report},
                              context.deadline);
  if (done) done = bring_up_to_date(context, backups, copy, *original, backup);
  if (done) return backup.bytes;
  if (done.error().hint.empty())
    done.error().hint = "make a newer backup, or copy the primary: leave --from-backups out";
  return std::unexpected(done.error());
}

}  // namespace pgmahout::act::clone
