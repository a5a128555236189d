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

// The functions of pgpool_recovery are only for Pgpool-II.
constexpr const char* kLackingLibraries = R"(
  SELECT DISTINCT regexp_replace(probin, '^[$]libdir/', '')
    FROM pg_proc, (SELECT setting FROM pg_config WHERE name = 'PKGLIBDIR') AS own (libraries)
   WHERE prolang = 13 AND oid >= 16384 AND probin !~ '/pgpool[-_]' AND NOT EXISTS (
     SELECT FROM unnest(ARRAY['', '.so']) AS ending,
                 unnest(probin || ARRAY(SELECT folder || '/' || regexp_replace(probin, '^[$]libdir/', '')
                                          FROM unnest(string_to_array(current_setting('dynamic_library_path'), ':')) AS folder)) AS path
      WHERE (pg_stat_file(replace(path, '$libdir', libraries) || ending, true)).size IS NOT NULL))";

// It was dropped or closed since it was listed.
bool is_closed(const model::Error& error) {
  return error.sqlstate == "3D000" || error.sqlstate == "55000";
}

// Only the server can tell: it looks for a locale at a login, and at the first use of a collation.
model::Result<void> add_lacks(ports::SqlSession& session, const std::string& where,
                              const ports::Deadline& deadline, std::vector<std::string>& lacks) {
  const auto libraries = session.run({.text = kLackingLibraries}, deadline);
  if (!libraries) return std::unexpected(libraries.error());
  for (const auto& name : first_column(*libraries)) lacks.push_back("the library " + name + where);
  const auto collations = session.run({.text = kUsedCollations}, deadline);
  if (!collations) return std::unexpected(collations.error());
  for (const auto& row : collations->rows) {
    const auto object = row.at(2).value_or("");
    const auto used = session.run(
        {.text = "SELECT 'a'::text < 'b' COLLATE" + object.substr(object.find(' '))}, deadline);
    if (!used && !lacks_locale(used.error())) return std::unexpected(used.error());
    if (!used) lacks.push_back("the locale " + row.at(4).value_or("") + where);
  }
  return {};
}

model::Result<void> add_collations(const model::Result<ports::Rows>& rows, Collations& found) {
  if (!rows && (is_closed(rows.error()) || lacks_locale(rows.error()))) return {};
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
    const auto& locale = collation.locale;
    const bool sorts_by_bytes = locale == "C" || locale == "POSIX" || locale.starts_with("C.");
    if (!sorts_by_bytes || (!collation.actual.empty() && !collation.recorded.empty()))
      found.push_back(std::move(collation));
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
    if (done) deadline.note_progress();
  }
  if (!done) return std::unexpected(done.error());
  return found;
}

model::Result<std::vector<std::string>> ask_lacks(ports::Sql& sql, ports::SqlTarget server,
                                                  const ports::Deadline& deadline) {
  const auto databases = ports::query(
      sql, server,
      {.text = "SELECT datname, concat_ws(' or ', datcollate, nullif(datctype, datcollate))"
               " FROM pg_database WHERE datallowconn AND NOT datistemplate ORDER BY 1"},
      deadline);
  if (!databases) return std::unexpected(databases.error());
  std::vector<std::string> lacks;
  server.spare_user.clear();
  for (const auto& row : databases->rows) {
    server.database = row.at(0).value_or("");
    const std::string where = " of the database " + server.database;
    const auto session = sql.connect(server, deadline);
    const auto done =
        session ? add_lacks(**session, where, deadline, lacks) : model::without_value(session);
    if (!done && lacks_locale(done.error()))
      lacks.push_back("the locale " + row.at(1).value_or("") + where);
    else if (!done && !is_closed(done.error()))
      return std::unexpected(done.error());
    deadline.note_progress();
  }
  return lacks;
}

// The error of a login has no code of its own, but names that function in every language.
bool lacks_locale(const model::Error& error) {
  return error.sqlstate == "22023" || error.what.contains("setlocale()");
}

}  // namespace pgmahout::observe
