#include "node/observe/unlogged.hpp"

#include "node/observe/contents.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::observe {

namespace {

// A standby cannot tell which of them have rows.
constexpr const char* kUnloggedTables = R"(
  SELECT array_to_string(names[:10], ', ') ||
         CASE WHEN cardinality(names) > 10 THEN ' and ' || cardinality(names) - 10 || ' more' ELSE '' END
    FROM (SELECT array_agg(oid::regclass::text ORDER BY oid::regclass::text) AS names
            FROM pg_class WHERE relpersistence = 'u' AND relkind = 'r'
             AND CASE WHEN relpersistence <> 'u' OR relkind <> 'r' OR pg_is_in_recovery() THEN true
                      ELSE query_to_xml(format('SELECT FROM ONLY %s LIMIT 1', oid::regclass),
                                        true, true, '')::text <> '' END) AS found
   WHERE names IS NOT NULL)";

}  // namespace

model::Result<std::vector<std::string>> ask_unlogged(ports::Sql& sql,
                                                     const ports::SqlTarget& server,
                                                     const ports::Deadline& deadline) {
  const auto databases = ask_databases(sql, server, deadline);
  if (!databases) return std::unexpected(databases.error());
  std::vector<std::string> lines;
  auto target = server;
  target.waits_for_database = true;
  for (const auto& database : *databases) {
    target.database = database;
    const auto tables = ports::query(sql, target, {.text = kUnloggedTables}, deadline);
    if (!tables)
      lines.push_back(database + ": unknown, because " + tables.error().what);
    else if (!tables->rows.empty())
      lines.push_back(database + ": " + first_column(*tables).front());
  }
  return lines;
}

}  // namespace pgmahout::observe
