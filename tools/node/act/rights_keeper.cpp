#include "node/act/rights_keeper.hpp"

#include "node/observe/sql_values.hpp"
#include "render/template.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kRightsTimeout{30000};

// A session would block DROP DATABASE, so a database in which nothing is written gets none.
constexpr const char* kDatabasesWithGroups = R"(
  SELECT d.datname, concat_ws(' ', d.oid, tup_inserted, tup_updated, tup_deleted)
    FROM pg_database d JOIN pg_stat_database ON datid = d.oid,
         LATERAL (SELECT CASE WHEN octet_length(d.datname) <= 46 THEN d.datname ELSE md5(d.datname) END) AS own (name)
   WHERE datallowconn AND NOT pg_is_in_recovery()
     AND EXISTS (SELECT FROM pg_roles WHERE rolname IN ('pgmahout_readers_' || name, 'pgmahout_writers_' || name)))";

constexpr const char* kCatalogsMark = R"(
  SELECT concat_ws(' ', count(*), sum(xmin::text::bigint))
    FROM (SELECT xmin FROM pg_class WHERE relpersistence <> 't' UNION ALL SELECT xmin FROM pg_rewrite
          UNION ALL SELECT xmin FROM pg_inherits) AS definitions)";

}  // namespace

void RightsKeeper::poll() {
  if (!context_.server.postmaster()) return;
  const auto databases =
      ask_own_server(within(context_, kRightsTimeout), {.text = kDatabasesWithGroups});
  if (!databases) return;
  for (const auto& cells : databases->rows) {
    observe::RowReader row(cells);
    const std::string name = row.text();
    const std::string writes = row.text();
    auto& seen = seen_[name];
    if (seen.writes == writes) continue;
    if (const auto done = visit(name, seen); done)
      seen.writes = writes;
    else
      context_.log.warn("cannot keep the rights of the readers and writers of {}: {}", name,
                        done.error().what);
  }
}

// The users' event triggers stay silent.
model::Result<void> RightsKeeper::visit(const std::string& database, Seen& seen) const {
  auto target = local_superuser(context_);
  target.database = database;
  target.spare_user.clear();
  const auto deadline = context_.deadline.within(kRightsTimeout);
  const auto session = context_.sql.connect(target, deadline);
  const auto mark = session ? (*session)->run({.text = kCatalogsMark}, deadline)
                            : std::unexpected(session.error());
  if (!mark) return std::unexpected(mark.error());
  const std::string catalogs = observe::first_column(*mark).at(0);
  if (catalogs == seen.catalogs) return {};
  const auto due =
      (*session)->run({.text = "SELECT statement FROM (\n" + render::embedded_text("rights.sql") +
                               ") AS statements WHERE is_urgent"},
                      deadline);
  if (!due) return std::unexpected(due.error());
  for (const auto& statement : observe::first_column(*due)) {
    context_.log.info("in {}: {}", database, statement);
    const auto done = (*session)->run(
        {.text = "SET synchronous_commit = local; SET session_replication_role = replica; " +
                 statement},
        deadline);
    if (!done) return std::unexpected(done.error());
  }
  seen.catalogs = catalogs;
  return {};
}

}  // namespace pgmahout::act
