#include "node/observe/vitals.hpp"

#include "node/observe/sql_values.hpp"

namespace pgmahout::observe {

namespace {

// pg_settings has max_slot_wal_keep_size in MB; -1 means no limit.
constexpr const char* kVitals = R"(
  SELECT count(*) FILTER (WHERE backend_type = 'client backend'),
         current_setting('max_connections')::bigint,
         (SELECT max(age(datfrozenxid)) FROM pg_database)::bigint,
         coalesce(extract(epoch FROM max(clock_timestamp() - xact_start)
                                     FILTER (WHERE backend_type = 'client backend')), 0)::bigint,
         count(*) FILTER (WHERE wait_event = 'SyncRep'),
         (SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'),
         (SELECT coalesce(last_failed_time > coalesce(last_archived_time, '-infinity'), false)
            FROM pg_stat_archiver),
         (SELECT nullif(setting, '-1')::bigint * 1024 * 1024
            FROM pg_settings WHERE name = 'max_slot_wal_keep_size')
    FROM pg_stat_activity)";

}  // namespace

model::Result<model::Vitals> ask_vitals(ports::Sql& sql, const ports::SqlTarget& target,
                                        const ports::Deadline& deadline) {
  const auto rows = ports::query(sql, target, {.text = kVitals}, deadline);
  if (!rows) return std::unexpected(rows.error());
  model::Vitals vitals;
  if (rows->rows.empty()) return vitals;
  RowReader row(rows->rows.front());
  vitals.connections = row.number();
  vitals.connections_limit = row.number();
  vitals.xid_age = row.number();
  vitals.oldest_transaction = row.number();
  vitals.commits_waiting = row.number();
  vitals.wal_to_archive = row.number();
  vitals.archiving_fails = row.flag();
  vitals.slot_limit_bytes = row.optional_number();
  return vitals;
}

}  // namespace pgmahout::observe
