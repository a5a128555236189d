#include <array>

#include "model/lower_case.hpp"
#include "node/observe/config_errors.hpp"
#include "node/observe/inspect_parts.hpp"
#include "node/observe/server_evidence.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::observe {

namespace {

using model::ServerSettings;
using ports::Rows;

constexpr const char* kServer =
    "SELECT current_setting('server_version_num'), current_setting('data_checksums') = 'on'";

// primary_conninfo may hold a password, so its value stays on the node. The tcp_ parameters show
// the values of this session's socket, which a Unix-domain socket lacks; reset_val has the
// server's. The last column is the condition of kPendingRestart.
constexpr const char* kParameters = R"(
  SELECT name,
         CASE WHEN name = 'primary_conninfo' THEN '' WHEN name LIKE 'tcp\_%' THEN reset_val
              ELSE setting END,
         unit, vartype, source, sourcefile,
         pending_restart AND (pg_is_in_recovery() OR name !~ '^recovery_target')
    FROM pg_settings)";

constexpr const char* kAutoParameters = R"(
  SELECT DISTINCT name FROM pg_file_settings
   WHERE sourcefile LIKE '%/postgresql.auto.conf' AND name IS NOT NULL ORDER BY name)";

constexpr const char* kRoles = R"(
  SELECT rolname, CASE WHEN rolpassword LIKE 'SCRAM-SHA-256$%' THEN 'scram-sha-256'
                       WHEN rolpassword LIKE 'md5%' THEN 'md5'
                       WHEN rolpassword IS NULL THEN 'none' ELSE 'other' END
    FROM pg_authid WHERE rolcanlogin)";

constexpr std::array kQueries{kServer,         kArchiver,     kParameters,
                              kAutoParameters, kConfigErrors, kRoles};

void read_parameters(const Rows& rows, ServerSettings& state) {
  for (const ports::Row& cells : rows.rows) {
    RowReader row(cells);
    // Names come as PostgreSQL spells them ("DateStyle"); files are read in lower case.
    model::LiveParameter& live = state.parameters[model::lower_case(row.text())];
    live.value = row.text();
    live.unit = row.text();
    live.type = row.text();
    live.source = row.text();
    live.source_file = row.text();
    live.pending_restart = row.flag();
  }
}

std::vector<std::string> read_texts(const Rows& rows) {
  std::vector<std::string> texts;
  for (const ports::Row& cells : rows.rows) texts.push_back(RowReader(cells).text());
  return texts;
}

ServerSettings read_settings(const std::vector<Rows>& answers) {
  ServerSettings state;
  for (const ports::Row& cells : answers.at(0).rows) {
    RowReader row(cells);
    state.version_number = static_cast<int>(row.number());
    state.data_checksums = row.flag();
  }
  state.archiver = read_archiver(answers.at(1));
  read_parameters(answers.at(2), state);
  state.auto_parameters = read_texts(answers.at(3));
  state.config_errors = read_texts(answers.at(4));
  for (const ports::Row& cells : answers.at(5).rows) {
    RowReader row(cells);
    const std::string role = row.text();
    state.role_methods[role] = row.text();
  }
  return state;
}

}  // namespace

model::Result<ServerSettings> inspect_server_settings(const InspectRequest& request,
                                                      ports::Sql& sql,
                                                      const ports::Deadline& deadline) {
  const model::Layout layout = layout_for(request);
  const ports::SqlTarget target{.node = request.node,
                                .host = layout.postgresql_socket,
                                .port = request.postgresql_port,
                                .user = request.superuser,
                                .passfile = layout.postgres_home + "/.pgpass",
                                .password = {}};
  std::vector<ports::Query> queries;
  for (const char* text : kQueries) queries.push_back({.text = text, .parameters = {}});
  const auto answers = sql.run(target, queries, deadline);
  if (!answers) return std::unexpected(answers.error());
  return read_settings(*answers);
}

}  // namespace pgmahout::observe
