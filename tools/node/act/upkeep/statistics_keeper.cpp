#include "node/act/upkeep/statistics_keeper.hpp"

#include <fmt/format.h>

#include <atomic>

#include "node/act/pause.hpp"
#include "node/observe/collations.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kUpkeepQuestionTimeout{5000};
constexpr std::chrono::hours kUpkeepTimeout{24};
constexpr ports::Duration kWaiterPoll{200};

// A standby that was primary before keeps the counters of that time, so the promotion counts too.
// Clients come back first.
constexpr const char* kCountersBegan = R"(
  SELECT began FROM (
    SELECT greatest((SELECT stats_reset FROM pg_stat_archiver),
                    (SELECT max(modification) FROM pg_ls_waldir() WHERE name LIKE '%.history'))) AS counters (began)
   WHERE NOT pg_is_in_recovery() AND current_setting('autovacuum')::bool AND began < now() - interval '10 s')";

// Tables that autovacuum would look after.
constexpr const char* kTablesOfAutovacuum = R"(
  WITH kept AS (
    SELECT c.oid::regclass AS name, relkind, relpages, relallvisible,
           CASE WHEN c.oid IN (SELECT relation FROM pg_locks WHERE mode = 'AccessExclusiveLock')
                THEN greatest(relpages, 1) * 8192::bigint ELSE pg_relation_size(c.oid) END AS bytes,
           coalesce(greatest(last_analyze, last_autoanalyze) < $1, true) AS is_unanalyzed,
           coalesce(greatest(last_vacuum, last_autovacuum) < $1, true) AS is_unvacuumed
      FROM pg_class c JOIN pg_stat_all_tables ON relid = c.oid
     WHERE c.oid >= 16384 AND relkind IN ('r', 'm', 't') AND relpersistence <> 't'
       AND NOT EXISTS (SELECT FROM pg_options_to_table(reloptions)
                        WHERE CASE option_name WHEN 'autovacuum_enabled' THEN NOT option_value::bool END))
)";

// Tables whose size differs most from what the planner knows come first.
constexpr const char* kDueForAnalyze = R"(
  SELECT format('ANALYZE %s', name) FROM kept WHERE relkind <> 't' AND bytes > 0 AND is_unanalyzed
   ORDER BY (bytes / 8192 + 1.0) / (relpages + 1) DESC, bytes)";

// Inserted rows are due for the visibility map. Nothing analyzes TOAST.
constexpr const char* kDueForVacuum = R"(
  SELECT format('VACUUM (TRUNCATE false) %s', name) FROM kept
   WHERE is_unvacuumed AND bytes >= 1048576 AND (relkind = 't' OR relallvisible < 0.8 * relpages) ORDER BY bytes)";

// DROP DATABASE and its like wait for sessions, not for a lock.
constexpr const char* kGiveWay = R"(
  SELECT pg_terminate_backend($1::int) FROM pg_stat_activity
   WHERE state = 'active' AND CASE WHEN wait_event_type = 'Lock' THEN $1::int = ANY (pg_blocking_pids(pid))
                                   ELSE query ~* '^\s*(drop|create|alter)\s+database' END LIMIT 1)";

}  // namespace

// An operation that has paused failovers may be counting the last commits.
void StatisticsKeeper::poll() {
  if (!context_.server.postmaster() || is_paused(context_)) return;
  const Context asking = within(asking_, kUpkeepQuestionTimeout);
  const auto began = ask_own_server(asking, {.text = kCountersBegan});
  if (!began || began->rows.empty()) return;
  const std::string since = began->rows.front().at(0).value_or("");
  if (std::exchange(since_, since) != since) done_.clear();
  if (done_.contains("all")) return;
  const auto databases = ask_own_server(asking, {.text = observe::kOpenDatabases});
  if (!databases) return;
  bool is_whole = true;
  for (const char* due : {kDueForAnalyze, kDueForVacuum})
    for (const auto& database : observe::first_column(*databases))
      if (const auto step = fmt::format("{} {}", due == kDueForAnalyze, database);
          !done_.contains(step)) {
        if (visit(database, due, since))
          done_.insert(step);
        else
          is_whole = false;
      }
  if (is_whole) done_.insert("all");
}

// As slow as autovacuum. Functions of indexes may count on the usual search path.
bool StatisticsKeeper::visit(const std::string& database, const char* due,
                             const std::string& since) {
  auto target = local_superuser(context_);
  target.database = database;
  target.spare_user.clear();
  target.options += " -c synchronous_commit=local -c lock_timeout=100ms";
  if (due == kDueForVacuum) target.options += " -c vacuum_cost_delay=2";
  const auto session = context_.sql.connect(target, context_.deadline.within(kUpkeepTimeout));
  // A database whose locale is missing admits nobody, and has a finding of its own.
  if (!session) return observe::lacks_locale(session.error());
  const auto ask = [&](const ports::Query& query) {
    return (*session)->run(query, context_.deadline.within(kUpkeepTimeout));
  };
  const auto statements = ask({std::string(kTablesOfAutovacuum) + due, {since}});
  const auto process = ask(
      {.text = "SELECT pg_backend_pid(), set_config('search_path', 'pg_catalog, public', false)"});
  if (!statements || !process) return false;
  bool is_whole = true;
  for (const auto& statement : observe::first_column(*statements)) {
    if (done_.contains(database + statement)) continue;
    if (is_paused(context_)) return false;
    const auto done = run_giving_way(**session, observe::first_column(*process).at(0), statement);
    if (done) continue;
    const auto& state = done.error().sqlstate;
    if (state.empty() || state.starts_with("57")) return false;
    if (state == "55P03") {
      is_whole = false;
      continue;
    }
    context_.log.warn("in {}, {} fails: {}", database, statement, done.error().what);
    done_.insert(database + statement);
  }
  return is_whole;
}

model::Result<void> StatisticsKeeper::run_giving_way(ports::SqlSession& session,
                                                     const std::string& process,
                                                     const std::string& statement) const {
  constexpr ports::Duration kStatementEndPoll{5};
  model::Result<void> done;
  std::atomic<bool> has_ended = false;
  const auto work = [&] {
    done = model::without_value(
        session.run({.text = statement}, context_.deadline.within(kUpkeepTimeout)));
    has_ended = true;
  };
  const auto give_way = [&] {
    while (!ports::wait_until([&] { return has_ended.load(); },
                              context_.deadline.apart(kWaiterPoll), kStatementEndPoll))
      std::ignore = ask_own_server(within(asking_, kUpkeepQuestionTimeout), {kGiveWay, {process}});
  };
  context_.runner.run({work, give_way});
  // The server would go on without its client.
  if (!done && done.error().sqlstate.empty())
    std::ignore = ask_own_server(uninterrupted(asking_, kWaiterPoll),
                                 {"SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                                  " WHERE pid = $1::int AND query = $2",
                                  {process, statement}});
  return done;
}

}  // namespace pgmahout::act
