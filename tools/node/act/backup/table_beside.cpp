#include "node/act/backup/table_beside.hpp"

#include <fmt/format.h>

#include "node/act/replication/conninfo.hpp"
#include "node/observe/sql_values.hpp"
#include "settings/session_settings.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kTableQuestionTimeout{20000};

constexpr const char* kNameIsTaken = R"(
  SELECT FROM pg_class JOIN pg_namespace n ON n.oid = relnamespace, parse_ident($1) AS parts
   WHERE relname = $2::name AND (cardinality(parts) = 1 OR nspname = parts[1]))";

// The types have their schemas, because the search path has none.
constexpr const char* kEarlierTable = R"(
  SELECT c.oid::regclass, format('%s.%I', relnamespace::regnamespace, $2::text), relowner::regrole, relrowsecurity,
         (SELECT string_agg(format('%I %s%s', attname, format_type(atttypid, atttypmod),
                                   CASE WHEN attcollation > 100 THEN ' COLLATE ' || attcollation::regcollation END),
                            ', ' ORDER BY attnum)
            FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped)
    FROM pg_class c WHERE oid = $1::oid AND relkind IN ('r', 'p', 'm'))";

// The users' event triggers stay silent. A publication of all tables would stop its subscribers,
// which lack this one; none takes an unlogged table. COPY would run a domain's checks as the
// superuser. So a domain gives way to its base type, and a type that may hold one to text.
constexpr const char* kBeforeRows = R"(BEGIN;
SET LOCAL session_replication_role = replica;
CREATE TABLE {table} ({columns});
WITH RECURSIVE bases AS (
  SELECT attname, atttypid AS declared, atttypid AS base, atttypmod AS modifier
    FROM pg_attribute WHERE attrelid = {name}::regclass AND attnum > 0
  UNION ALL SELECT attname, declared, typbasetype, typtypmod FROM bases JOIN pg_type ON oid = base WHERE typtype = 'd')
SELECT format('ALTER TABLE %s ALTER %I TYPE %s USING NULL', {name}, attname,
              CASE WHEN is_plain THEN format_type(base, modifier) ELSE 'text' END)
  FROM bases JOIN pg_type t ON t.oid = base LEFT JOIN pg_type element ON element.oid = t.typelem,
       LATERAL (SELECT t.oid < 16384 OR coalesce(element.typtype, t.typtype) IN ('b', 'e')) AS kind (is_plain)
 WHERE t.typtype <> 'd' AND (base <> declared OR NOT is_plain) \gexec
SELECT format('ALTER TABLE %s OWNER TO %s', {name}, coalesce(
         (SELECT relowner::regrole FROM pg_class WHERE oid = to_regclass({present})), to_regrole({owner}),
         (SELECT datdba::regrole FROM pg_database WHERE datname = current_database()))) \gexec
SELECT DISTINCT format('REVOKE ALL ON %s FROM %s', {name}, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END)
  FROM pg_class, aclexplode(relacl) WHERE oid = {name}::regclass AND grantee <> relowner \gexec
SELECT format('ALTER TABLE %s SET UNLOGGED', {name}) FROM pg_publication_tables
 WHERE format('%I.%I', schemaname, tablename) = {name} LIMIT 1 \gexec
SELECT format('ALTER TABLE %s ENABLE ROW LEVEL SECURITY', {name})
 WHERE {hides_rows} OR (SELECT relrowsecurity FROM pg_class WHERE oid = to_regclass({present})) \gexec
COPY {table} FROM STDIN;
)";

constexpr const char* kAfterRows = R"(\.
\set rows :ROW_COUNT
ANALYZE {table};
COMMIT;
SELECT format('%s has %s, and belongs to %s%s', {name}, CASE :rows WHEN 1 THEN '1 row' ELSE :rows || ' rows' END,
              relowner::regrole,
              CASE relpersistence WHEN 'u' THEN '; it is unlogged, because a publication would take it along' END)
  FROM pg_class WHERE oid = {name}::regclass;
)";

// Without the last part the transaction is never committed.
constexpr const char* kPipeToPrimary = R"({{ cat && {} && printf %s "$0"; }} | {})";

model::Error refused_table(std::string what, std::string hint) {
  return {.kind = model::ErrorKind::refused, .what = std::move(what), .hint = std::move(hint)};
}

std::vector<std::string> psql_of(const Context& context, const std::string& conninfo) {
  return {context.layout.postgresql_bin + "/psql", "-XAtqw", "--set=ON_ERROR_STOP=1",
          "--dbname=" + conninfo + " client_encoding=SQL_ASCII"};
}

// Values must read back the same, whatever the two databases have set.
std::string with_exact_values(const Context& context, std::vector<std::string> argv) {
  argv.insert(argv.begin(), {"env", "PGOPTIONS=" + settings::session_options(context.cluster) +
                                        " -c intervalstyle=postgres -c xmloption=content"});
  return ports::quote(argv);
}

}  // namespace

model::Result<void> TableBeside::check_name_is_free() const {
  if (primary == nullptr)
    return std::unexpected(refused_table("there is no primary to take the table",
                                         "see pgmahout status, or make a dump with --out"));
  auto target = superuser_at(live, *primary);
  target.database = database;
  target.spare_user.clear();
  const auto taken = ports::query(live.sql, target, {kNameIsTaken, {table, name}},
                                  live.deadline.within(kTableQuestionTimeout));
  if (!taken || taken->rows.empty()) return model::without_value(taken);
  return std::unexpected(refused_table(
      fmt::format("the database {} has {} already", database, name), "give --as another name"));
}

model::Result<std::string> TableBeside::copy_from(const Context& earlier, const Aside& aside,
                                                  const std::string& search_path) const {
  auto source = as_accepted(earlier, superuser_of(earlier, aside));
  source.database = database;
  source.spare_user.clear();
  auto as_client = source;
  as_client.options += search_path;
  const auto deadline = earlier.deadline.within(kTableQuestionTimeout);
  auto found =
      ports::query(earlier.sql, as_client,
                   {"SELECT pg_catalog.to_regclass($1)::pg_catalog.oid", {table}}, deadline);
  if (found)
    found = ports::query(earlier.sql, source, {kEarlierTable, {found->rows.at(0).at(0), name}},
                         deadline);
  if (!found) return std::unexpected(found.error());
  if (found->rows.empty())
    return std::unexpected(refused_table(fmt::format("{} had no table {} then", database, table),
                                         "name it as SQL does, or choose another moment"));
  const auto cell = [&](std::size_t column) { return found->rows.front().at(column).value_or(""); };
  const auto script = [&](const char* text) {
    return fmt::format(fmt::runtime(text), fmt::arg("present", ports::sql_literal(cell(0))),
                       fmt::arg("table", cell(1)), fmt::arg("name", ports::sql_literal(cell(1))),
                       fmt::arg("owner", ports::sql_literal(cell(2))),
                       fmt::arg("hides_rows", cell(3) == "t"), fmt::arg("columns", cell(4)));
  };
  const std::string in_database = " dbname=" + conninfo_value(database);
  auto read = client_of(earlier, aside, psql_of(earlier, in_database)).argv;
  read.push_back(fmt::format("--command=COPY (TABLE {}) TO STDOUT", cell(0)));
  const auto write = psql_of(live, superuser_conninfo(live, *primary) + in_database +
                                       " application_name=pgmahout_restore");
  const auto done =
      run_program(live, {.argv = {"sh", "-c",
                                  fmt::format(kPipeToPrimary, with_exact_values(earlier, read),
                                              with_exact_values(live, write)),
                                  script(kAfterRows)},
                         .input = script(kBeforeRows),
                         .is_long = true});
  if (done && !done->output.empty()) return done->output.substr(0, done->output.size() - 1);
  return std::unexpected(
      model::Error{.kind = done ? model::ErrorKind::failed : done.error().kind,
                   .what = "the table was not copied: " + (done ? done->errors : done.error().what),
                   .node = live.self.name,
                   .hint = "remove that cause and run it again, or make a dump with --out"});
}

}  // namespace pgmahout::act
