#include "node/observe/queries.hpp"

#include <fmt/format.h>

#include "model/json.hpp"
#include "model/scrub.hpp"

namespace pgmahout::observe {

namespace {

// A prepared transaction blocks as process 0. A session shows its last statement, which need not be
// the one that took the lock.
constexpr const char* kWaitsAndTransactions = R"(
  WITH sessions AS (
    SELECT pid, usename AS role, datname AS database, state, backend_type, wait_event_type, xact_start,
           round(extract(epoch FROM clock_timestamp() - xact_start)) AS seconds,
           round(extract(epoch FROM clock_timestamp() - query_start)) AS statement_seconds, query
      FROM pg_stat_activity
     UNION ALL
    SELECT 0, owner, database, 'prepared', 'client backend', NULL, prepared,
           round(extract(epoch FROM clock_timestamp() - prepared)), NULL, 'PREPARE TRANSACTION ' || quote_literal(gid)
      FROM pg_prepared_xacts),
  waits AS (
    SELECT pid, role, database, statement_seconds AS seconds, query,
           ARRAY(SELECT DISTINCT unnest(pg_blocking_pids(pid)) ORDER BY 1) AS blocked_by
      FROM sessions WHERE wait_event_type = 'Lock' ORDER BY statement_seconds DESC LIMIT 50),
  transactions AS (
    SELECT pid, role, database, state, seconds, query, pid IN (SELECT unnest(blocked_by) FROM waits) AS blocks
      FROM sessions
     WHERE pid IN (SELECT unnest(blocked_by) FROM waits) AND wait_event_type IS DISTINCT FROM 'Lock'
        OR backend_type = 'client backend' AND seconds >= 10 AND wait_event_type IS DISTINCT FROM 'Lock'
     ORDER BY blocks DESC, xact_start LIMIT 20)
  SELECT json_build_object('waits', (SELECT coalesce(json_agg(waits), '[]') FROM waits),
                           'transactions', (SELECT coalesce(json_agg(transactions), '[]') FROM transactions)))";

constexpr const char* kStatementsView = R"(
  SELECT extnamespace::regnamespace || '.pg_stat_statements' FROM pg_extension
   WHERE extname = 'pg_stat_statements' AND current_setting('shared_preload_libraries') ~ extname)";

// The version of the extension that PostgreSQL 12 made has total_time.
constexpr const char* kHeaviest = R"(
  WITH counted AS (
    SELECT rolname AS role, datname AS database, calls, rows, left(query, 2000) AS query,
           coalesce(to_jsonb(s) ->> 'total_exec_time', to_jsonb(s) ->> 'total_time')::numeric AS ms
      FROM {} s LEFT JOIN pg_roles r ON r.oid = userid LEFT JOIN pg_database d ON d.oid = dbid
     WHERE calls > 0 AND coalesce(rolname, '') NOT IN ($1, $2, $3, $4))
  SELECT coalesce(json_agg(heaviest), '[]') FROM (
    SELECT role, database, calls, rows, round(ms, 1) AS total_ms, round(ms / calls, 2) AS mean_ms,
           round(100 * ms / greatest(sum(ms) OVER (), 0.001)) AS percent, query
      FROM counted ORDER BY ms DESC LIMIT 10) heaviest)";

model::Result<nlohmann::json> json_in(const model::Result<ports::Rows>& rows) {
  if (!rows) return std::unexpected(rows.error());
  return model::Result<nlohmann::json>(std::in_place,
                                       model::parse_json(rows->rows.at(0).at(0).value_or("")));
}

// The view of any one database shows the statements of all. Null if none has it.
model::Result<nlohmann::json> ask_heaviest(ports::Sql& sql, ports::SqlTarget target,
                                           const model::Cluster& cluster,
                                           const ports::Deadline& deadline) {
  const auto& extensions = cluster.postgresql.extensions;
  if (const auto named =
          std::ranges::find(extensions, "pg_stat_statements", &model::Extension::name);
      named != extensions.end())
    target.database = named->database;
  const auto view = ports::query(sql, target, {.text = kStatementsView}, deadline);
  if (!view) return std::unexpected(view.error());
  if (view->rows.empty()) return model::Result<nlohmann::json>(std::in_place);
  return json_in(ports::query(
      sql, target,
      {fmt::format(kHeaviest, view->rows.at(0).at(0).value_or("")),
       {model::kNodeRole, model::kPoolerRole, cluster.pgpool.user, cluster.monitoring.user}},
      deadline));
}

}  // namespace

model::Result<nlohmann::json> ask_queries(ports::Sql& sql, const ports::SqlTarget& target,
                                          const model::Cluster& cluster,
                                          const ports::Deadline& deadline) {
  auto found = json_in(ports::query(sql, target, {.text = kWaitsAndTransactions}, deadline));
  if (!found) return found;
  auto heaviest = ask_heaviest(sql, target, cluster, deadline);
  if (!heaviest) return heaviest;
  (*found)["statements"] = *std::move(heaviest);
  return model::Result<nlohmann::json>(std::in_place,
                                       model::document_without_secret_shapes(*found));
}

}  // namespace pgmahout::observe
