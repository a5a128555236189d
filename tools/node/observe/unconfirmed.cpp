#include "node/observe/unconfirmed.hpp"

#include "node/observe/sql_values.hpp"

namespace pgmahout::observe {

namespace {

// Our own session hides the server's value in pg_settings, so the files are read.
constexpr const char* kUnconfirmed = R"(
  WITH given AS (
    SELECT coalesce(nullif(concat_ws(' in ', 'role ' || rolname, 'database ' || datname), ''),
                    'all roles') AS who,
           split_part(setting, '=', 2) AS setting
      FROM pg_db_role_setting s CROSS JOIN unnest(setconfig) AS setting
      LEFT JOIN pg_roles r ON r.oid = s.setrole
      LEFT JOIN pg_database d ON d.oid = s.setdatabase
     WHERE setting LIKE 'synchronous\_commit=%'
    UNION ALL
    (SELECT 'all roles', setting FROM pg_file_settings
      WHERE lower(name) = 'synchronous_commit' ORDER BY seqno DESC LIMIT 1))
  SELECT DISTINCT who FROM given
   WHERE lower(setting) IN ('off', 'local', 'false', 'no', '0') ORDER BY who)";

}  // namespace

model::Result<std::vector<std::string>> ask_unconfirmed(ports::SqlSession& session,
                                                        const ports::Deadline& deadline) {
  const auto rows = session.run({.text = kUnconfirmed}, deadline);
  if (!rows) return std::unexpected(rows.error());
  return first_column(*rows);
}

}  // namespace pgmahout::observe
