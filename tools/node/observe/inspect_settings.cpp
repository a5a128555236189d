#include <array>

#include "model/lower_case.hpp"
#include "node/observe/config_errors.hpp"
#include "node/observe/inspect_parts.hpp"
#include "node/observe/server_evidence.hpp"
#include "node/observe/sql_values.hpp"
#include "settings/session_settings.hpp"

namespace pgmahout::observe {

namespace {

using model::ServerSettings;
using ports::Rows;

constexpr const char* kServer =
    "SELECT current_setting('server_version_num'), current_setting('data_checksums') = 'on'";

// primary_conninfo may hold a password, so its value stays on the node. The tcp_ parameters show
// the values of this session's socket, which a Unix-domain socket lacks; reset_val has the
// server's. Where our session hides the server's value, the files stand in for it. The last column
// is the condition of kPendingRestart.
constexpr const char* kParameters = R"(
  SELECT name,
         CASE WHEN name = 'primary_conninfo' THEN '' WHEN filed IS NOT NULL THEN filed
              WHEN name LIKE 'tcp\_%' THEN reset_val ELSE setting END,
         unit, vartype, CASE WHEN filed IS NULL THEN source ELSE 'configuration file' END,
         coalesce(file, sourcefile),
         pending_restart AND (pg_is_in_recovery() OR name !~ '^recovery_target')
    FROM pg_settings LEFT JOIN (
           SELECT DISTINCT ON (1) lower(name) AS filed_name, setting AS filed, sourcefile AS file
             FROM pg_file_settings ORDER BY 1, seqno DESC) AS files
         ON source = 'client' AND filed_name = lower(name))";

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

ServerSettings read_settings(const std::vector<Rows>& answers) {
  ServerSettings state;
  for (const ports::Row& cells : answers.at(0).rows) {
    RowReader row(cells);
    state.version_number = static_cast<int>(row.number());
    state.data_checksums = row.flag();
  }
  state.archiver = read_archiver(answers.at(1));
  read_parameters(answers.at(2), state);
  state.auto_parameters = first_column(answers.at(3));
  state.config_errors = first_column(answers.at(4));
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
                                .user = model::kNodeRole,
                                .passfile = layout.postgres_home + "/.pgpass",
                                .options = settings::session_options(outline_of(request)),
                                .spare_user = request.superuser};
  std::vector<ports::Query> queries;
  for (const char* text : kQueries) queries.push_back({.text = text, .parameters = {}});
  const auto answers = sql.run(target, queries, deadline);
  if (!answers) return std::unexpected(answers.error());
  return read_settings(*answers);
}

}  // namespace pgmahout::observe
