#include "node/act/upkeep/index_watch.hpp"

#include "decide/status/evidence.hpp"
#include "node/act/troubles.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kIndexQuestionTimeout{3000};
constexpr ports::Duration kIndexLookInterval{10000};
// A look opens a session in each database that was written to, and gets this share of the time.
constexpr int kRestForEachLook = 50;

constexpr const char* kWritesOfDatabases = R"(
  SELECT d.datname, concat_ws(' ', d.oid, pg_postmaster_start_time(), xact_rollback, tup_inserted, tup_updated, tup_deleted)
    FROM pg_database d JOIN pg_stat_database ON datid = d.oid
   WHERE datallowconn AND NOT datistemplate AND datconnlimit <> -2 AND NOT pg_is_in_recovery())";

// A build or a DROP INDEX CONCURRENTLY holds that lock on the table while it is at work.
constexpr const char* kInvalidIndexes = R"(
  SELECT array_to_string((array_agg(indexrelid::regclass::text ORDER BY indisunique DESC, indexrelid)
                            FILTER (WHERE NOT is_at_work))[:5], ', '),
         count(*) > 0
    FROM pg_index JOIN pg_class c ON c.oid = indexrelid,
         LATERAL (SELECT EXISTS (SELECT FROM pg_locks JOIN pg_stat_activity USING (pid)
                                  WHERE relation = indrelid AND mode = 'ShareUpdateExclusiveLock'
                                    AND backend_type = 'client backend' AND query ~* 'concurrently')) AS w (is_at_work)
   WHERE NOT indisvalid AND relkind = 'i')";

}  // namespace

void IndexWatch::poll() {
  const auto& clock = context_.deadline.clock();
  const auto begun = clock.now();
  if (begun < next_look_) return;
  const auto databases =
      ask_own_server(within(asking_, kIndexQuestionTimeout), {.text = kWritesOfDatabases});
  auto before = std::exchange(seen_, {});
  std::vector<std::string> found;
  for (const auto& cells : databases.value_or(ports::Rows{}).rows) {
    auto target = local_superuser(context_);
    target.database = cells.at(0).value_or("");
    target.spare_user.clear();
    auto& seen = seen_[target.database] = before[target.database];
    if (seen.writes != cells.at(1))
      if (const auto rows = ports::query(context_.sql, target, {.text = kInvalidIndexes},
                                         context_.deadline.within(kIndexQuestionTimeout))) {
        observe::RowReader row(rows->rows.at(0));
        seen.invalid = row.text();
        seen.writes = row.flag() ? "" : cells.at(1).value_or("");
      }
    if (!seen.invalid.empty()) found.push_back(seen.invalid + " in " + target.database);
  }
  next_look_ = clock.now() + std::max(kIndexLookInterval, clock.since(begun) * kRestForEachLook);
  if (found.empty()) return end_trouble(context_, model::kInvalidIndexTrouble);
  note_trouble(context_, model::kInvalidIndexTrouble, {.what = decide::listed(found)});
}

}  // namespace pgmahout::act
