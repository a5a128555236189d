#include "node/act/backup/test_restore.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <random>

#include "decide/backup/backup_node.hpp"
#include "decide/backup/due.hpp"
#include "model/json.hpp"
#include "model/moment.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/backup/aside.hpp"
#include "node/act/backup/last_wal.hpp"
#include "node/act/backup/make_backup.hpp"
#include "node/act/backup/note.hpp"
#include "node/act/backup/private_server.hpp"
#include "node/act/backup/repository.hpp"
#include "node/act/fence.hpp"
#include "node/act/long_work.hpp"
#include "ports/clock.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kPeerStatusTimeout{10000};
constexpr ports::Duration kTestServerStopTimeout{120000};
constexpr int kFirstWithAmcheck = 14;
constexpr std::string_view kNothingToCompare =
    "the restored data cannot be compared with this node's";

std::int64_t seconds_now(const Context& context) {
  return std::chrono::system_clock::to_time_t(context.deadline.clock().wall_time());
}

// On some systems the amcheck extension is in a separate package.
bool can_check_tables(const Context& context, const Aside& aside) {
  if (context.cluster.postgresql.version.major_number < kFirstWithAmcheck) return false;
  const auto rows =
      ports::query(context.sql, superuser_of(context, aside),
                   {.text = "SELECT FROM pg_available_extensions WHERE name = 'amcheck'"},
                   context.deadline.within(kPeerStatusTimeout));
  return rows && !rows->rows.empty();
}

// Checks every table and index, then the page checksums, which needs the server stopped.
model::Result<void> check_all(const Context& context, const Aside& aside) {
  const std::string& programs = context.layout.postgresql_bin;
  PrivateServer server(context, aside.directory);
  if (can_check_tables(context, aside)) {
    const auto check = client_of(context, aside,
                                 {programs + "/pg_amcheck", "--all", "--install-missing",
                                  fmt::format("--jobs={}", context.cluster.backup.processes)});
    if (const auto done = run_program(server.while_at_work(), check); !done)
      return std::unexpected(done.error());
  }
  if (auto done =
          server.stop(ports::StopMode::orderly, context.deadline.within(kTestServerStopTimeout));
      !done)
    return done;
  const auto control = context.server.control_data(context.deadline);
  if (!control) return std::unexpected(control.error());
  if (!control->checksums) return {};
  return model::without_value(run_long_program(
      context, {.argv = {programs + "/pg_checksums", "--check", "--pgdata=" + server.data()}}));
}

model::Result<void> try_some_moment(const Context& context, ports::Backups& backups,
                                    AsideOrder& order) {
  const auto there = survey_own(context, backups, /*lists_all=*/true);
  if (!there) return std::unexpected(there.error());
  const auto try_moment = [&](std::int64_t moment) {
    order.target = {model::RestoreTarget::By::time, model::moment_in_words(moment)};
    return with_restored_data(context, backups, order, [&](const Aside& aside) {
      order.on_step("checking every table, index and page");
      const auto agrees = check_ledger(context, superuser_of(context, aside), moment);
      return agrees ? check_all(context, aside) : agrees;
    });
  };
  auto done =
      try_moment(decide::moment_to_try(*there, seconds_now(context), std::random_device()()));
  // A new tablespace is not a defect of the backups. Try just after the last backup instead.
  if (!done && done.error().what == kNewTablespace)
    return try_moment(
        decide::backups_on_history(there->backups, there->history).back().first_moment());
  return done;
}

// An obstacle that lasts must fail the test, or it would be repeated every quarter of an hour.
// While there is no primary, no test begins.
bool wal_is_still_held_up(const Context& context, ports::Backups& backups) {
  const auto pair = decide::choose_for_backup(poll_servers(context), context.cluster.replication);
  return pair && !await_wal_of(context, backups, *context.cluster.find(pair->primary));
}

// Another node may have run the last test restore.
std::string last_test_restore_of_all(const Context& context) {
  const auto own = noted_test_restore(context);
  const auto others = ports::at_once(context.runner, peers(context), [&](const model::Node* node) {
    const auto report =
        ask_agent(within(context, kPeerStatusTimeout), *node, {{"operation", "status"}});
    if (!report || !report->contains("trial")) return std::string();
    return model::field<std::string>((*report)["trial"], "at", "");
  });
  return std::max(own ? own->at : "",
                  std::ranges::max(others.empty() ? std::vector{std::string()} : others));
}

bool test_restore_is_due(const Context& context) {
  const auto last = model::parse_moment(last_test_restore_of_all(context));
  return decide::is_due(context.cluster.backup.test_restore,
                        last ? std::optional(local_minutes(*last)) : std::nullopt,
                        local_minutes(seconds_now(context)));
}

constexpr ports::Duration kLedgerTimeout{30000};

// An idle cluster gets no row, because each row would cost a WAL file. The commit is local: with
// the standbys down, a synchronous commit would leave one hanging session a minute.
constexpr const char* kEnterMoment = R"(DO $$ BEGIN
  IF current_setting('transaction_read_only')::bool OR current_database() <> 'postgres' THEN
    RETURN;
  END IF;
  SET LOCAL synchronous_commit = local;
  SET LOCAL lock_timeout = '5s';
  IF to_regclass('pgmahout_backup.ledger') IS NULL THEN
    CREATE SCHEMA IF NOT EXISTS pgmahout_backup;
    CREATE TABLE pgmahout_backup.ledger (txid bigint PRIMARY KEY, at timestamptz NOT NULL);
  END IF;
  IF EXISTS (SELECT FROM pgmahout_backup.ledger
              WHERE txid = txid_snapshot_xmax(txid_current_snapshot()) - 1) THEN RETURN; END IF;
  DELETE FROM pgmahout_backup.ledger WHERE at < now() - interval '{} days';
  INSERT INTO pgmahout_backup.ledger VALUES (txid_current(), clock_timestamp())
    ON CONFLICT DO NOTHING;
END $$)";

// Time of the last row up to `until`, in seconds since 1970; 0 if there is none.
model::Result<std::int64_t> last_entry(const Context& context, const ports::SqlTarget& server,
                                       const std::string& until) {
  const auto deadline = context.deadline.within(kLedgerTimeout);
  auto rows = ports::query(context.sql, server,
                           {.text = "SELECT to_regclass('pgmahout_backup.ledger')"}, deadline);
  if (rows && rows->rows.at(0).at(0))
    rows = ports::query(context.sql, server,
                        {.text = "SELECT floor(extract(epoch FROM max(at)))::bigint"
                                 "  FROM pgmahout_backup.ledger WHERE at <= $1::timestamptz",
                         .parameters = {until}},
                        deadline);
  if (!rows) return std::unexpected(rows.error());
  return std::stoll(rows->rows.at(0).at(0).value_or("0"));
}

}  // namespace

model::Result<model::TestRestoreNote> try_restore(
    const Context& context, ports::Backups& backups, const model::Node& primary,
    const std::function<void(const std::string&)>& on_step) {
  const auto alone = take_scratch(context);
  if (!alone) return std::unexpected(alone.error());
  const auto begun = context.deadline.clock().now();
  bool lacked_wal = false;
  AsideOrder order{
      .primary = &primary, .on_step = on_step, .on_missing_wal = [&] { lacked_wal = true; }};
  const auto done = try_some_moment(context, backups, order);
  model::TestRestoreNote test_restore{.moment = order.target.text};
  // Ctrl-C, a shutdown or a restore of the cluster that takes this node is not a failed test.
  // Nor is a server here that has stopped meanwhile: that says nothing about the backups.
  if (!done && (context.deadline.stopped() || read_fence(context).value_or(std::nullopt) ||
                done.error().what.starts_with(kNothingToCompare)))
    return std::unexpected(done.error());
  if (!done && lacked_wal && !wal_is_still_held_up(context, backups))
    return std::unexpected(model::Error{
        .what = "the test has no verdict, because the primary's last WAL came too late",
        .node = context.self.name,
        .hint = "try again"});
  if (!done) test_restore.wrong = done.error().what;
  test_restore.seconds = static_cast<int>(
      std::chrono::duration_cast<std::chrono::seconds>(context.deadline.clock().now() - begun)
          .count());
  test_restore.at = ports::timestamp(context.deadline.clock());
  note_test_restore(context, test_restore);
  return test_restore;
}

void make_due_test_restore(const Context& context, ports::Backups& backups) {
  const auto pair = decide::choose_for_backup(poll_servers(context), context.cluster.replication);
  if (!pair || pair->maker != context.self.name || !test_restore_is_due(context)) return;
  const auto test_restore =
      try_restore(context, backups, *context.cluster.find(pair->primary),
                  [&](const std::string& step) { context.log.info("{}", step); });
  if (!test_restore)
    context.log.warn("the test restore did not run: {}", to_string(test_restore.error()));
  else if (test_restore->wrong.empty())
    context.log.info("the test restore to {} succeeded", test_restore->moment);
  else
    context.log.error("the test restore to {} failed: {}", test_restore->moment,
                      test_restore->wrong);
}

model::Result<void> write_ledger(const Context& context) {
  // The oldest backup can be up to a week older than keep_days.
  const int days = context.cluster.backup.keep_days + 8;
  return model::without_value(ports::query(context.sql, local_superuser(context),
                                           {.text = fmt::format(kEnterMoment, days)},
                                           context.deadline.within(kLedgerTimeout)));
}

model::Result<void> check_ledger(const Context& context, const ports::SqlTarget& restored,
                                 std::int64_t moment) {
  // A row commits slightly later than its timestamp.
  constexpr std::int64_t kCommitMargin = 5;
  const auto due =
      last_entry(context, local_superuser(context), model::moment_in_words(moment - kCommitMargin));
  // Class 57P is a server that starts or stops. Any other refusal would last, and the whole restore
  // would be repeated every quarter of an hour.
  if (!due && !due.error().sqlstate.empty() && !due.error().sqlstate.starts_with("57P"))
    return std::unexpected(due.error());
  if (!due)
    return std::unexpected(
        model::Error{.what = fmt::format("{}: {}", kNothingToCompare, due.error().what),
                     .node = context.self.name,
                     .hint = "try again when its PostgreSQL runs"});
  const auto found = last_entry(context, restored, "infinity");
  if (!found) return std::unexpected(found.error());
  if (*due <= *found && *found <= moment) return {};
  return std::unexpected(model::Error{
      .what = *found > moment
                  ? "the restored data hold a later commit, of " + model::moment_in_words(*found)
                  : "the restored data lack the commit of " + model::moment_in_words(*due),
      .node = context.self.name});
}

}  // namespace pgmahout::act
