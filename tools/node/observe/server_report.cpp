#include "node/observe/server_report.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "node/observe/config_errors.hpp"
#include "node/observe/server.hpp"
#include "node/observe/sql_values.hpp"
#include "node/observe/unconfirmed.hpp"

namespace pgmahout::observe {

namespace {

// A standby that has replayed all that it received is not behind, however long ago the last
// transaction was (the manual, pg_last_xact_replay_timestamp()).
constexpr const char* kSelf = R"(
  SELECT split_part(current_setting('server_version'), ' ', 1),
         CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() ELSE false END,
         CASE WHEN NOT pg_is_in_recovery() THEN NULL
              WHEN pg_last_wal_receive_lsn() <= pg_last_wal_replay_lsn() THEN 0
              ELSE (extract(epoch FROM clock_timestamp() - pg_last_xact_replay_timestamp())
                    * 1000)::bigint END,
         current_setting('synchronous_standby_names'),
         extract(epoch FROM current_setting('recovery_min_apply_delay')::interval)::bigint * 1000)";

// Lag is measured from the current write position, which only a primary has.
constexpr const char* kStandbys = R"(
  SELECT application_name, state, sync_state,
         pg_wal_lsn_diff(here, replay_lsn)::bigint,
         (extract(epoch FROM replay_lag) * 1000)::bigint,
         pg_wal_lsn_diff(here, sent_lsn)::bigint,
         pg_wal_lsn_diff(here, write_lsn)::bigint,
         pg_wal_lsn_diff(here, flush_lsn)::bigint
    FROM pg_stat_replication,
         (SELECT CASE WHEN NOT pg_is_in_recovery() THEN pg_current_wal_lsn() END) AS own (here)
   WHERE application_name NOT IN ('pg_basebackup', 'pgmahout') AND application_name NOT LIKE 'follower/%'
   ORDER BY application_name)";

// Servers before 17 lack the column failover.
constexpr const char* kSlotsInUse = R"(
  SELECT slot_name, active, wal_status,
         greatest(CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END
                  - restart_lsn, 0)::bigint,
         slot_type = 'logical', (to_jsonb(s) -> 'failover')::bool, {},
         (SELECT sync_state <> 'async' FROM pg_stat_replication WHERE pid = active_pid), age(xmin), age(catalog_xmin)
    FROM pg_replication_slots s WHERE NOT temporary ORDER BY slot_name)";

// Unencrypted connections. Those through Pgpool-II show a node's address, not the real client's.
constexpr const char* kInClear = R"(
  SELECT DISTINCT usename || ' from ' || host(client_addr)
    FROM pg_stat_ssl JOIN pg_stat_activity USING (pid)
   WHERE NOT ssl AND client_addr IS NOT NULL ORDER BY 1 LIMIT 10)";

void read_self(const ports::Rows& rows, model::ServerReport& report) {
  if (rows.rows.empty()) return;
  RowReader row(rows.rows.front());
  report.version = row.text();
  report.replay_paused = row.flag();
  report.replay_age_ms = row.optional_number();
  report.synchronous_names = row.text();
  report.apply_delay_ms = row.number();
}

// A standby may report a position beyond the one read at the start of the query. The lag is clamped
// here, because SQL's greatest() would turn NULL into 0.
std::optional<std::int64_t> read_lag(RowReader& row) {
  const auto bytes = row.optional_number();
  return bytes ? std::optional(std::max<std::int64_t>(*bytes, 0)) : std::nullopt;
}

std::vector<model::StandbyRow> read_standbys(const ports::Rows& rows) {
  std::vector<model::StandbyRow> standbys;
  for (const ports::Row& cells : rows.rows) {
    RowReader row(cells);
    auto& standby = standbys.emplace_back();
    standby.name = row.text();
    standby.state = row.text();
    standby.sync_state = row.text();
    standby.lag_bytes = read_lag(row);
    standby.lag_ms = row.optional_number();
    standby.sent_lag_bytes = read_lag(row);
    standby.write_lag_bytes = read_lag(row);
    standby.flush_lag_bytes = read_lag(row);
  }
  return standbys;
}

std::vector<model::SlotUse> read_slots_in_use(const ports::Rows& rows) {
  std::vector<model::SlotUse> slots;
  for (const ports::Row& cells : rows.rows) {
    RowReader row(cells);
    auto& slot = slots.emplace_back();
    slot.name = row.text();
    slot.active = row.flag();
    slot.wal_status = row.text();
    slot.retained_bytes = row.optional_number();
    slot.logical = row.flag();
    slot.failover = row.flag();
    slot.synced = row.flag();
    slot.confirms = row.flag();
    slot.xmin_age = row.optional_number();
    slot.catalog_xmin_age = row.optional_number();
  }
  return slots;
}

}  // namespace

model::Result<model::ServerReport> ask_server_report(ports::Sql& sql,
                                                     const ports::SqlTarget& target,
                                                     const ports::Deadline& deadline) {
  const auto session = sql.connect(target, deadline);
  if (!session) return std::unexpected(session.error());
  const auto state = ask_server(**session, deadline);
  if (!state) return std::unexpected(state.error());
  const auto self = (*session)->run({.text = kSelf}, deadline);
  if (!self) return std::unexpected(self.error());
  const auto standbys = (*session)->run({.text = kStandbys}, deadline);
  if (!standbys) return std::unexpected(standbys.error());
  const auto slots = (*session)->run({.text = fmt::format(kSlotsInUse, kIsSynced)}, deadline);
  if (!slots) return std::unexpected(slots.error());
  const auto in_clear = (*session)->run({.text = kInClear}, deadline);
  if (!in_clear) return std::unexpected(in_clear.error());
  const auto errors = (*session)->run({.text = kErrorsBeforeReload}, deadline);
  // A file that cannot be read is such an error too, and the server goes on without it.
  if (!errors && !errors.error().sqlstate.starts_with("58") && errors.error().sqlstate != "42501")
    return std::unexpected(errors.error());
  const auto unconfirmed = ask_unconfirmed(**session, deadline);
  if (!unconfirmed) return std::unexpected(unconfirmed.error());
  model::ServerReport report{
      .state = *state,
      .in_clear = first_column(*in_clear),
      .config_errors =
          errors ? first_column(*errors) : std::vector{"pg_hba.conf:0: " + errors.error().what},
      .unconfirmed = *unconfirmed};
  read_self(*self, report);
  report.standbys = read_standbys(*standbys);
  report.slots = read_slots_in_use(*slots);
  return report;
}

}  // namespace pgmahout::observe
