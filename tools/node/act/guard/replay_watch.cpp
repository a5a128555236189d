#include "node/act/guard/replay_watch.hpp"

#include <array>

#include "node/act/journal.hpp"
#include "node/act/poll_until_stopped.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kReplayWatchInterval{100};
constexpr ports::Duration kReplayQueryTimeout{2000};
// A standby stops streaming once more when it comes to a new timeline.
constexpr ports::Duration kDelayRestoredAfter{10000};
// The value that ALTER SYSTEM had set; empty if it came from another file.
constexpr const char* kDelayRecord = "apply_delay";

// Only a lock tells who holds it. In the other conflicts any session with a snapshot may be the
// one. pg_blocking_pids() knows nothing of the replay's process.
constexpr const char* kEndObstacles = R"(
  SELECT (SELECT count(pg_terminate_backend(reader.pid)) FROM pg_stat_activity reader
           WHERE reader.backend_type = 'client backend' AND reader.application_name <> 'pgmahout'
             AND reader.usename <> session_user
             AND CASE WHEN replay.wait_event_type = 'Lock' THEN reader.pid IN (
                        SELECT held.pid FROM pg_locks held JOIN pg_locks wanted USING (database, relation)
                         WHERE wanted.pid = replay.pid AND NOT wanted.granted AND held.granted)
                      WHEN replay.wait_event_type = 'BufferPin' OR replay.wait_event LIKE 'RecoveryConflict%'
                      THEN reader.backend_xmin IS NOT NULL END),
         replay.wait_event = 'RecoveryApplyDelay',
         CASE WHEN replay.wait_event = 'RecoveryApplyDelay' THEN
           (SELECT setting FROM pg_settings
             WHERE name = 'recovery_min_apply_delay' AND sourcefile LIKE '%/postgresql.auto.conf') END
    FROM pg_stat_activity replay WHERE replay.backend_type = 'startup')";

}  // namespace

// No client waits for a delayed standby.
void ReplayWatch::run() {
  if (!context_.self.is_delayed())
    poll_until_stopped(*this, context_.deadline, kReplayWatchInterval);
}

void ReplayWatch::poll() {
  const auto observed = last_observation_.get();
  const bool runs = context_.server.postmaster() == observed.postmaster;
  const auto settled = in_role_.poll(runs && !observed.is_cut_off, context_.deadline.clock().now());
  model::Result<void> done;
  if (runs && observed.is_cut_off) done = clear_the_way();
  if (settled >= kDelayRestoredAfter) {
    in_role_.restart();
    sessions_.end();
    done = restore_delay();
  }
  if (!done) context_.log.debug("{}", to_string(done.error()));
}

model::Result<void> ReplayWatch::clear_the_way() {
  const auto rows = ports::query(sessions_, local_superuser(context_), {.text = kEndObstacles},
                                 context_.deadline.within(kReplayQueryTimeout));
  if (!rows || rows->rows.empty()) return model::without_value(rows);
  observe::RowReader row(rows->rows.front());
  if (const auto ended = row.number(); ended > 0) {
    context_.log.warn("it does not stream, and readers held up its replay: ended {} sessions",
                      ended);
    Journal(context_, "guard")
        .note({{"ended", "readers that held up the replay"}, {"sessions", ended}});
  }
  const bool is_delayed = row.flag();
  return is_delayed ? lift_delay(row.text()) : model::Result<void>{};
}

// The server may not have read an earlier lifting yet, so an existing record stays.
model::Result<void> ReplayWatch::lift_delay(const std::string& way_back) {
  const auto before = context_.store.read(kDelayRecord);
  if (before && !*before) {
    context_.log.warn("it does not stream: its recovery_min_apply_delay is lifted until it does");
    if (auto done = context_.store.write(kDelayRecord, way_back); !done) return done;
  }
  return alter("SET recovery_min_apply_delay = 0");
}

model::Result<void> ReplayWatch::restore_delay() {
  const auto record = context_.store.read(kDelayRecord);
  if (!record || !*record) return model::without_value(record);
  const std::string& before = **record;
  auto done =
      alter(before.empty() ? "RESET recovery_min_apply_delay"
                           : "SET recovery_min_apply_delay = " + ports::sql_literal(before));
  return done ? context_.store.remove(kDelayRecord) : done;
}

model::Result<void> ReplayWatch::alter(const std::string& statement) const {
  const std::array<ports::Query, 2> queries{
      {{.text = "ALTER SYSTEM " + statement}, {.text = "SELECT pg_reload_conf()"}}};
  return model::without_value(context_.sql.run(local_superuser(context_), queries,
                                               context_.deadline.within(kReplayQueryTimeout)));
}

}  // namespace pgmahout::act
