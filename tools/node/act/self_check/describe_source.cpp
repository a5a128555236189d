#include "node/act/self_check/describe_source.hpp"

#include <sys/utsname.h>

#include <set>

#include "node/act/replication/standby_files.hpp"
#include "node/act/upgrade/each_database.hpp"
#include "node/observe/os_release.hpp"
#include "node/observe/sql_values.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace {

constexpr const char* kSourceFigures = R"(
  SELECT split_part(current_setting('server_version'), ' ', 1),
         (SELECT sum(pg_database_size(oid)) FROM pg_database),
         EXISTS (SELECT FROM pg_roles WHERE rolname = $1 AND rolreplication AND rolcanlogin)
           AND EXISTS (SELECT FROM pg_hba_file_rules
                        WHERE $1 = ANY (user_name) AND 'replication' = ANY (database)),
         (SELECT count(*) FROM pg_stat_replication
           WHERE usename = $1 AND state = 'streaming' AND application_name <> 'pg_basebackup'
             AND pg_current_wal_flush_lsn() - flush_lsn < 64 * 1024 * 1024))";
constexpr const char* kSourceTablespaces = "SELECT spcname FROM pg_tablespace WHERE oid >= 16384";
constexpr const char* kSourceLocales = R"(
  SELECT DISTINCT name FROM pg_database, unnest(ARRAY[datcollate, datctype]::text[]) AS name
   WHERE name !~* '^(C|POSIX)(\.|$)' ORDER BY 1)";

std::vector<std::string> parameters_in(const std::string& conf) {
  std::set<std::string> names;
  (void)clone::without_parameters(conf, [&](const std::string& name) {
    if (!name.empty()) names.insert(name);
    return false;
  });
  return {names.begin(), names.end()};
}

void add_source_machine(model::MoveSource& source) {
  const std::string release = ports::read_file("/etc/os-release").value_or("");
  source.system = observe::os_release(release, "ID");
  source.release = observe::os_release(release, "VERSION_CODENAME");
  if (utsname names{}; uname(&names) == 0) source.architecture = std::data(names.machine);
}

model::Result<std::vector<std::string>> extensions_in_use(const Context& context) {
  std::set<std::string> names;
  const auto done = upgrade::in_each_database(
      context,
      [&](const std::string& /*database*/, ports::SqlSession& session) {
        const auto found =
            upgrade::ask_column(context, session, {.text = "SELECT extname FROM pg_extension"});
        if (found) names.insert(found->begin(), found->end());
        return model::without_value(found);
      },
      true);
  if (!done) return std::unexpected(done.error());
  return std::vector(names.begin(), names.end());
}

}  // namespace

model::Result<model::MoveSource> describe_source(const Context& context) {
  const auto figures = ask_own_server(context, {kSourceFigures, {model::kReplicaRole}});
  if (!figures) return std::unexpected(figures.error());
  const auto control = context.server.control_data(context.deadline);
  if (!control) return std::unexpected(control.error());
  const auto tablespaces = upgrade::ask_column(context, {.text = kSourceTablespaces});
  const auto locales = upgrade::ask_column(context, {.text = kSourceLocales});
  const auto extensions = extensions_in_use(context);
  for (const auto* names : {&tablespaces, &locales, &extensions})
    if (!*names) return std::unexpected(names->error());
  observe::RowReader row(figures->rows.at(0));
  model::MoveSource source{
      .version = row.text(),
      .bytes = row.number(),
      .admits_replica = row.flag(),
      .replicas = static_cast<int>(row.number()),
      .limits = control->limits,
      .tablespaces = *tablespaces,
      .locales = *locales,
      .extensions = *extensions,
      .altered = parameters_in(context.server.data_file("postgresql.auto.conf")),
      .inside = parameters_in(context.server.data_file("postgresql.conf"))};
  add_source_machine(source);
  return source;
}

}  // namespace pgmahout::act
