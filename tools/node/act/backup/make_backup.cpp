#include "node/act/backup/make_backup.hpp"

#include <array>
#include <ctime>
#include <utility>

#include "decide/backup/backup_node.hpp"
#include "decide/backup/choice.hpp"
#include "decide/backup/due.hpp"
#include "decide/backup/holes.hpp"
#include "model/repositories.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/backup/former_clusters.hpp"
#include "node/act/backup/note.hpp"
#include "node/act/backup/own_repository.hpp"
#include "node/act/backup/queue.hpp"
#include "node/act/backup/repository.hpp"
#include "node/act/long_work.hpp"
#include "node/act/replication/checkpoint.hpp"

namespace pgmahout::act {

namespace {

// A standby's pgBackRest talks to the primary's, and both need the same version.
model::Result<void> leave_to_primary(const Context& context, const ports::BackupOrder& order) {
  context.log.warn("{}, so {} makes the backup", ports::local::kOtherVersion, order.primary->name);
  const auto kind = model::kBackupKinds.at(static_cast<std::size_t>(order.kind));
  return model::without_value(ask_agent(within(context, std::chrono::hours{23}), *order.primary,
                                        {{"operation", "backup"}, {"kind", kind}}));
}

// At its end a backup waits for its WAL, behind all that is queued. pgBackRest has limits of its
// own for all else.
model::Result<void> back_up(const Context& context, ports::Backups& backups,
                            const model::SystemIdentifier& cluster, const model::Node& primary,
                            ports::BackupOrder order) {
  constexpr ports::Duration kQueueStandstill{90000};
  static constexpr ports::Duration kQueueLookInterval{10000};
  Context watched = within(context, kQueueStandstill);
  auto& clock = context.deadline.clock();
  std::string oldest;
  watched.deadline = watched.deadline.watching([&, asked = clock.now()]() mutable {
    if (clock.since(asked) < kQueueLookInterval) return false;
    asked = clock.now();
    const auto queue = queued_at(context, primary).value_or(std::vector<std::string>{});
    const auto before = std::exchange(oldest, queue.empty() ? "" : queue.front());
    return oldest.empty() || oldest != before;
  });
  WorkReport report(watched, Work::backup, "backing up");
  order.on_progress = [&](const ports::BackupProgress& progress) {
    report.tell(progress.bytes, progress.total);
  };
  auto done = backups.make(cluster, order, watched.deadline);
  if (done || done.error().kind != model::ErrorKind::no_answer || oldest.empty()) return done;
  return std::unexpected(model::Error{
      .what = "the backup's WAL does not get to the backups: " + oldest + " is still waiting",
      .node = primary.name,
      .hint = "see pgmahout status"});
}

// It is made on demand, because a restore may go back to a time without it.
model::Result<void> make_lock_database(const Context& context, const model::Node& primary) {
  constexpr ports::Duration kLockDatabaseTimeout{60000};
  constexpr ports::Duration kLockDatabasePoll{200};
  const std::string name = model::kSecondBackupDatabase;
  const auto deadline = context.deadline.within(kLockDatabaseTimeout);
  const auto is_here = [&] {
    const auto found =
        ports::query(context.sql, local_superuser(context),
                     {"SELECT 1 FROM pg_database WHERE datname = $1", {name}}, deadline);
    return found && !found->rows.empty();
  };
  if (is_here()) return {};
  const std::array<ports::Query, 2> statements{
      {{.text = "CREATE DATABASE " + name + " TEMPLATE template0"},
       {.text = "REVOKE ALL ON DATABASE " + name + " FROM PUBLIC"}}};
  const auto made = context.sql.run(superuser_at(context, primary), statements, deadline);
  return ports::wait_until(is_here, deadline, kLockDatabasePoll) ? model::Result<void>{}
                                                                 : model::without_value(made);
}

std::int64_t now(const Context& context) {
  return std::chrono::system_clock::to_time_t(context.deadline.clock().wall_time());
}

}  // namespace

std::int64_t local_minutes(std::int64_t time) {
  constexpr std::int64_t kMinute = 60;
  const std::time_t seconds = time;
  std::tm wall{};
  (void)localtime_r(&seconds, &wall);
  return timegm(&wall) / kMinute;
}

model::Result<model::StoredBackup> make_backup(const Context& context, ports::Backups& backups,
                                               const model::Node& primary,
                                               ports::BackupOrder order) {
  const auto cluster = data_identifier(context);
  if (!cluster) return std::unexpected(cluster.error());
  if (context.cluster.backup.is_second)
    if (auto done = make_lock_database(context, primary); !done)
      return std::unexpected(done.error());
  if (auto done = check_room_for(context, backups, order.kind); !done)
    return std::unexpected(done.error());
  if (auto done = await_checkpoint(context, primary); !done) return std::unexpected(done.error());
  if (primary.name != context.self.name) order.primary = &primary;
  auto done = back_up(context, backups, *cluster, primary, order);
  if (!done && order.primary != nullptr && context.cluster.repository_node() == nullptr &&
      done.error().what == ports::local::kOtherVersion)
    done = leave_to_primary(context, order);
  // When RoomKeeper kills a backup, pgBackRest gives no reason, so the disk is asked.
  if (!done)
    return std::unexpected(check_room_for(context, backups, order.kind).error_or(done.error()));
  note_backup_fitted(context);
  const auto surveyed = survey_own(context, backups);
  if (!surveyed) context.log.warn("the WAL was not looked at: {}", to_string(surveyed.error()));
  const auto kept = surveyed ? model::Result<model::StoredBackups>(surveyed->backups)
                             : list_own(context, backups);
  if (!kept) return std::unexpected(kept.error());
  note_last_backup(context, *kept);
  if (!kept->empty()) return kept->back();
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::internal,
                   .what = "the backup finished, but the repository does not list it",
                   .node = context.self.name});
}

namespace {

// Backups on a branch that a restore has abandoned do not count.
model::Result<void> make_due_backup(const Context& context, ports::Backups& backups,
                                    const model::Node& primary,
                                    const model::TimelineHistory& history) {
  const auto there = list_own(context, backups);
  if (!there) return std::unexpected(there.error());
  auto kind =
      decide::due_backup(context.cluster.backup, decide::backups_on_history(*there, history),
                         local_minutes(now(context)), local_minutes);
  if (wants_new_full(context, *there)) kind = model::BackupKind::full;
  if (!kind) {
    const auto surveyed = survey_own(context, backups);
    if (!surveyed) return std::unexpected(surveyed.error());
    if (decide::has_open_hole(surveyed->holes)) kind = model::BackupKind::difference;
  }
  if (!kind) {
    note_last_backup(context, *there);
    return {};
  }
  const auto made = make_backup(context, backups, primary, {.kind = *kind});
  if (!made) return std::unexpected(made.error());
  context.log.info("made the backup {}, which takes {} MiB in the repository", made->label,
                   made->stored_bytes >> 20U);
  return {};
}

}  // namespace

model::Result<void> make_due_backup(const Context& context, ports::Backups& backups) {
  const auto seen = poll_servers(context);
  const auto pair = decide::choose_maker(seen, context.cluster);
  if (!pair) return std::unexpected(pair.error());
  if (pair->maker != context.self.name) {
    note_no_backup_here(context);
    return {};
  }
  const model::Node& primary = *context.cluster.find(pair->primary);
  const auto& state = *seen.at(primary.id).server;
  auto done = make_due_backup(context, backups, primary, state.history);
  if (!done)
    note_missing_backup(context, done.error().what);
  else if (const auto expired = expire_former_clusters(context); !expired)
    context.log.warn("cannot expire a former cluster's backups: {}", to_string(expired.error()));
  return done;
}

}  // namespace pgmahout::act
