#include "node/observe/collations.hpp"

#include "node/observe/sql_values.hpp"

namespace pgmahout::observe {

namespace {

// The columns' names differ between the versions. All rows are read in the database postgres, so
// that templates are among them. template0 has no version.
constexpr const char* kDefaultCollations = R"(
  SELECT datname, 100, format('DATABASE %I', datname), CASE datlocprovider WHEN 'i' THEN 'icu' ELSE 'libc' END,
         coalesce(to_jsonb(d) ->> 'datlocale', to_jsonb(d) ->> 'daticulocale', datcollate), datcollversion,
         pg_database_collation_actual_version(oid)
    FROM pg_database d WHERE datlocprovider <> 'b' AND datallowconn AND datconnlimit <> -2 ORDER BY 1)";

// Before 15 a database has no version. The collation that initdb made for its locale stands in.
constexpr const char* kDefaultCollationBefore15 = R"(
  (SELECT datname, 100, 'COLLATION ' || c.oid::regcollation, 'libc', datcollate, collversion,
          pg_collation_actual_version(c.oid)
     FROM pg_database, pg_collation c
    WHERE datname = current_database() AND collprovider = 'c'
      AND lower(replace(collcollate, '-', '')) = lower(replace(datcollate, '-', '')) ORDER BY c.oid LIMIT 1)
  UNION ALL )";

// Nothing depends on a collation that is built into the catalog, but an index names it.
constexpr const char* kUsedCollations = R"(
  SELECT current_database(), oid::bigint, 'COLLATION ' || oid::regcollation,
         CASE collprovider WHEN 'i' THEN 'icu' ELSE 'libc' END,
         coalesce(to_jsonb(c) ->> 'colllocale', to_jsonb(c) ->> 'colliculocale', collcollate), collversion,
         pg_collation_actual_version(oid)
    FROM pg_collation c
   WHERE collprovider IN ('c', 'i') AND oid IN (
           SELECT refobjid FROM pg_depend WHERE refclassid = 'pg_collation'::regclass AND deptype <> 'p'
            UNION SELECT unnest(indcollation::oid[]) FROM pg_index))";

model::Result<void> add_collations(const model::Result<ports::Rows>& rows, Collations& found) {
  if (!rows) return std::unexpected(rows.error());
  for (const auto& cells : rows->rows) {
    RowReader row(cells);
    Collation collation{.database = row.text(),
                        .oid = row.text(),
                        .object = row.text(),
                        .provider = row.text(),
                        .locale = row.text(),
                        .recorded = row.text(),
                        .actual = row.text()};
    if (!collation.actual.empty()) found.push_back(std::move(collation));
  }
  return {};
}

}  // namespace

model::Result<Collations> ask_collations(ports::Sql& sql, ports::SqlTarget server,
                                         const ports::Deadline& deadline) {
  const auto ask = [&](const std::string& text) {
    return ports::query(sql, server, {.text = text}, deadline);
  };
  const auto databases = ask(kOpenDatabases);
  if (!databases) return std::unexpected(databases.error());
  const auto version = ask("SELECT current_setting('server_version_num')::int >= 150000");
  if (!version) return std::unexpected(version.error());
  const bool has_versions = version->rows.at(0).at(0) == "t";
  Collations found;
  auto done = has_versions ? add_collations(ask(kDefaultCollations), found) : model::Result<void>{};
  // Otherwise template1 would stand in for a database that does not answer.
  server.spare_user.clear();
  for (const auto& database : first_column(*databases)) {
    server.database = database;
    if (done)
      done = add_collations(
          ask(std::string(has_versions ? "" : kDefaultCollationBefore15) + kUsedCollations), found);
  }
  if (!done) return std::unexpected(done.error());
  return found;
}

}  // namespace pgmahout::observe
