#include "node/act/upgrade/old_copy.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "model/parse.hpp"
#include "node/act/clone/base_backup.hpp"
#include "node/act/long_work.hpp"
#include "node/act/replication/conninfo.hpp"
#include "node/act/replication/slots.hpp"
#include "node/act/replication/standby_files.hpp"
#include "node/act/storage/own_places.hpp"
#include "node/act/upgrade/mirror.hpp"
#include "node/act/upgrade/server_beside.hpp"
#include "ports/files.hpp"

namespace pgmahout::act::upgrade {

namespace {

// Below each tablespace's location, so that links can be made.
constexpr const char* kPlaceOfCopy = "pgmahout-upgrade";
constexpr ports::Duration kCopyStandstill{30000};
constexpr ports::Duration kCopyPoll{20};
constexpr int kFirstThatSyncsSlots = 17;

}  // namespace

Done forbid_new_tablespaces(const std::string& data_directory) {
  std::error_code failure;
  std::filesystem::permissions(data_directory + "/pg_tblspc", std::filesystem::perms::owner_write,
                               std::filesystem::perm_options::remove, failure);
  if (!failure) return {};
  return std::unexpected(model::Error{.what = data_directory + "/pg_tblspc: " + failure.message()});
}

const std::string& OldCopy::directory() const { return copy_.cluster.postgresql.data_directory; }

// An unfinished copy of a standby has that one's settings, and would stream under its name.
bool OldCopy::is_intact() const {
  return copy_.server.has_standby_signal() &&
         copy_.server.data_file("postgresql.auto.conf").contains(kOldCopySlot);
}

Done OldCopy::make() const {
  if (is_intact() && start() && catch_up()) return {};
  if (serving_.deadline.stopped())
    return std::unexpected(model::Error{.kind = model::ErrorKind::interrupted, .what = "stopped"});
  auto done = remove();
  if (done) done = copy_data();
  if (done) done = start();
  if (done) done = catch_up();
  if (done) return done;
  // A slot that nobody reads would keep WAL.
  OldCopy fresh = *this;
  fresh.serving_.deadline = fresh.copy_.deadline = uninterrupted(copy_, kCopyStandstill).deadline;
  if (const auto removed = fresh.remove(); !removed)
    serving_.log.warn("the next build cleans up: {}", to_string(removed.error()));
  return done;
}

// Its own settings come last, and mark the copy as whole.
Done OldCopy::copy_data() const {
  const auto wal = free_wal_place(serving_);
  if (!wal) return std::unexpected(wal.error());
  clone::BaseBackup backup{
      .primary = serving_.self, .directory = directory(), .slot = kOldCopySlot, .wal = *wal};
  for (const auto& location : clone::used_locations(serving_.cluster.postgresql.data_directory))
    backup.tablespaces[location] = location + "/" + kPlaceOfCopy;
  auto done = act::make_slot(serving_, local_superuser(serving_), kOldCopySlot);
  const Context bounded = within(serving_, kLongestStandstill);
  WorkReport report(bounded, Work::copy, "copying its data for the upgrade");
  if (done)
    done = model::without_value(clone::run_base_backup(
        bounded, backup, [&](const clone::Progress& now) { report.tell(now.bytes, now.total); }));
  if (done && clone::used_locations(directory()).size() != backup.tablespaces.size())
    return std::unexpected(model::Error{.what = "the tablespaces have changed during the copy",
                                        .hint = "run the command again"});
  if (done) done = forbid_new_tablespaces(directory());
  if (!done) return done;
  return clone::write_standby_files(
      directory(), {.primary_conninfo = conninfo_for_long_work(serving_, serving_.self, "pgmahout"),
                    .primary_slot_name = kOldCopySlot});
}

Done OldCopy::start() const {
  model::Parameters parameters{
      {"listen_addresses", ""}, {"hot_standby_feedback", "off"}, {"recovery_min_apply_delay", "0"}};
  if (major_of(copy_) >= kFirstThatSyncsSlots) parameters["sync_replication_slots"] = "off";
  return run_beside(watching(within(copy_, kCopyStandstill), observe::ServerWork::recovery),
                    parameters);
}

Done OldCopy::await_replay(const std::string& condition, const std::string& lsn) const {
  const Context bounded = watching(within(copy_, kCopyStandstill), observe::ServerWork::recovery);
  const ports::Query question{"SELECT " + condition + " FROM pg_last_wal_replay_lsn() AS replayed",
                              {lsn}};
  const auto is_there = [&] {
    const auto answer = ask_column(bounded, question);
    return answer && answer->at(0) == "t";
  };
  if (ports::wait_until(is_there, bounded.deadline, kCopyPoll)) return {};
  return std::unexpected(model::Error{.what = "its copy of the data does not follow",
                                      .node = copy_.self.name,
                                      .hint = "see journalctl -u pgmahout-upgrade there"});
}

// A copy that has replayed what a rewind has since undone may be ahead, but does not stream.
Done OldCopy::catch_up() const {
  const auto now = ask_column(
      serving_, {.text = "SELECT CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn()"
                         " ELSE pg_current_wal_flush_lsn() END"});
  if (!now) return std::unexpected(now.error());
  const auto done = await_replay(
      "replayed >= $1::pg_lsn AND (SELECT status FROM pg_stat_wal_receiver) = 'streaming'",
      now->at(0));
  return done ? model::without_value(ask_column(copy_, {.text = "CHECKPOINT"})) : done;
}

// A delayed standby that has restarted receives nothing for the length of its delay, and passes on
// only what it has replayed. Clients would wait for that.
Done OldCopy::reach(const model::Node& primary) const {
  const auto end = ports::query(serving_.sql, superuser_at(serving_, primary),
                                {.text = "SELECT pg_current_wal_flush_lsn()"}, serving_.deadline);
  const auto receives = ask_column(
      serving_,
      {.text = "SELECT NOT pg_is_in_recovery() OR EXISTS (SELECT FROM pg_stat_wal_receiver"
               " WHERE status = 'streaming')"});
  if (!end || !receives) return end ? model::without_value(receives) : model::without_value(end);
  if (receives->at(0) != "t")
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::refused,
        .what = "it receives no WAL yet, so its copy would not get the primary's last checkpoint",
        .node = serving_.self.name,
        .hint = "run the command again when pgmahout status shows it as streaming"});
  // The last page may end within a record.
  const auto done =
      await_replay("$1::pg_lsn - replayed <= 65536", end->rows.at(0).at(0).value_or(""));
  return done ? catch_up() : done;
}

Done OldCopy::seal(const std::string& checkpoint) const {
  auto done = await_replay("replayed > $1::pg_lsn", checkpoint);
  if (done) done = stop_beside(copy_);
  if (done) done = copy_.server.set_standby_signal(false);
  if (done) done = drop_slot();
  if (!done) return done;
  const auto control = copy_.server.control_data(copy_.deadline);
  if (!control) return std::unexpected(control.error());
  if (control->consistent && to_string(control->checkpoint.lsn) == checkpoint) return {};
  return std::unexpected(
      model::Error{.what = fmt::format("its copy ends with the checkpoint at {}, not at {}",
                                       to_string(control->checkpoint.lsn), checkpoint),
                   .node = copy_.self.name});
}

Done OldCopy::tidy() const {
  if (!is_intact()) return remove();
  if (const auto done = start(); !done) copy_.log.warn("{}", to_string(done.error()));
  return {};
}

// A server that does not run reads its slots from there when it starts.
Done OldCopy::drop_slot() const {
  if (serving_.server.postmaster()) return drop_slot_of_upgrade(serving_, kOldCopySlot);
  return ports::remove_tree(serving_.cluster.postgresql.data_directory + "/pg_replslot/" +
                            kOldCopySlot);
}

Done OldCopy::remove() const {
  auto done = is_intact() ? stop_beside(copy_) : Done{};
  if (done) done = ports::remove_tree(directory() + "/standby.signal");
  // An interrupted copy may link to a tablespace of the node itself.
  if (done) done = remove_links_to_tablespaces(directory());
  for (const auto& location : clone::used_locations(serving_.cluster.postgresql.data_directory))
    if (done) done = ports::remove_tree(location + "/" + kPlaceOfCopy);
  if (done) done = remove_data(copy_, directory(), major_of(copy_));
  return done ? drop_slot() : done;
}

}  // namespace pgmahout::act::upgrade
