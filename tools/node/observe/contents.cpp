#include "node/observe/contents.hpp"

#include "node/observe/sql_values.hpp"

namespace pgmahout::observe {

namespace {

// Objects that initdb makes have numbers below 16384. Every database gets PgBouncer's function. A
// closed database may hold anything.
constexpr const char* kAnyObjectOfUsers = R"(
  SELECT FROM (SELECT tableoid AS class, oid, relnamespace AS schema FROM pg_class
                WHERE relkind IN ('r', 'p', 'v', 'm', 'S', 'f')
               UNION ALL SELECT tableoid, oid, pronamespace FROM pg_proc
                WHERE oid IS DISTINCT FROM to_regprocedure('pg_catalog.pgmahout_lookup(text)')) AS object
   WHERE oid >= 16384 AND schema::regnamespace::text NOT IN ('pgmahout_backup', 'pgmahout_drill')
     AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = class AND objid = object.oid AND deptype = 'e')
  UNION ALL SELECT FROM pg_largeobject_metadata
  UNION ALL SELECT FROM pg_database WHERE NOT datallowconn AND datname <> 'template0'
  LIMIT 1)";

}  // namespace

model::Result<std::vector<std::string>> ask_databases(ports::Sql& sql,
                                                      const ports::SqlTarget& server,
                                                      const ports::Deadline& deadline) {
  const auto rows = ports::query(sql, server, {.text = kOpenDatabasesAndTemplates}, deadline);
  if (!rows) return std::unexpected(rows.error());
  return first_column(*rows);
}

model::Result<bool> ask_if_empty(ports::Sql& sql, const ports::SqlTarget& server,
                                 const ports::Deadline& deadline) {
  const auto databases = ask_databases(sql, server, deadline);
  if (!databases) return std::unexpected(databases.error());
  auto target = server;
  target.waits_for_database = true;
  for (const auto& database : *databases) {
    target.database = database;
    const auto found = ports::query(sql, target, {.text = kAnyObjectOfUsers}, deadline);
    if (!found) return std::unexpected(found.error());
    if (!found->rows.empty()) return false;
  }
  return true;
}

model::Result<bool> ask_if_copy(ports::Sql& sql, const ports::SqlTarget& server,
                                const ports::Deadline& deadline) {
  const auto found =
      ports::query(sql, server,
                   {.text = "SELECT FROM pg_shdescription WHERE classoid = 'pg_authid'::regclass"
                            " AND starts_with(description, $1)",
                    .parameters = {kCopyOf}},
                   deadline);
  if (!found) return std::unexpected(found.error());
  return !found->rows.empty();
}

}  // namespace pgmahout::observe
