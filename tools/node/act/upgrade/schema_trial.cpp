#include "node/act/upgrade/schema_trial.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "node/act/upgrade/aftercare.hpp"
#include "node/act/upgrade/server_beside.hpp"
#include "ports/files.hpp"

namespace pgmahout::act::upgrade {

namespace {

constexpr std::size_t kErrorsShown = 8;
constexpr std::size_t kStatementShown = 100;

Done restart_trial(const Context& trial, const std::vector<std::string>& more) {
  auto options = closed_options(trial);
  if (!options) return std::unexpected(options.error());
  const std::string& data = trial.cluster.postgresql.data_directory;
  for (const auto& option : std::initializer_list<std::string>{
           "data_directory=" + data, fmt::format("port={}", trial.cluster.postgresql.port),
           "unix_socket_directories=" + trial.layout.postgresql_socket,
           "external_pid_file=", "listen_addresses=", "fsync=off", "autovacuum=off"})
    options->insert(options->end(), {"-c", option});
  options->insert(options->end(), more.begin(), more.end());
  auto done = ports::make_directories(trial.layout.postgresql_socket);
  if (done && trial.server.postmaster()) done = pg_ctl(trial, data, {"stop"});
  return done ? pg_ctl(trial, data, {"--options=" + ports::quote(*options), "start"}) : done;
}

std::vector<std::string> login_to(const Context& server, const Beginnings& beginnings) {
  return {"--host=" + server.layout.postgresql_socket,
          fmt::format("--port={}", server.cluster.postgresql.port),
          "--username=" + beginnings.superuser, "--no-password"};
}

// The dump is the one that pg_upgrade makes. It may hold secrets, so it touches no disk, and only
// the beginning of a failed statement is shown.
Done restore_schema(const Context& serving, const Context& trial, const Beginnings& beginnings) {
  auto dump = login_to(serving, beginnings);
  dump.insert(dump.begin(),
              {trial.layout.postgresql_bin + "/pg_dumpall", "--binary-upgrade", "--schema-only",
               "--quote-all-identifiers", "--no-tablespaces", "--no-role-passwords",
               "--no-subscriptions", "--lock-wait-timeout=60s"});
  auto restore = login_to(trial, beginnings);
  restore.insert(restore.begin(), {trial.layout.postgresql_bin + "/psql", "--no-psqlrc", "--quiet",
                                   "--echo-errors", "--output=/dev/null", "--dbname=postgres"});
  std::vector<std::string> errors;
  std::size_t count = 0;
  const auto on_line = [&](std::string_view line) {
    constexpr std::string_view kStatement = "STATEMENT:  ";
    if ((line.contains("ERROR:  ") || line.contains(": error: ")) && ++count <= kErrorsShown)
      errors.emplace_back(line);
    if (line.starts_with(kStatement) && count > 0 && count <= kErrorsShown)
      errors.back() += fmt::format(" ({})", line.substr(kStatement.size(), kStatementShown));
  };
  const auto done =
      run_program(trial, {.argv = {"sh", "-c", ports::quote(dump) + " | " + ports::quote(restore)},
                          .environment = {{"LC_ALL", "C"}, {"PGOPTIONS", kPlainSessions}},
                          .on_error_line = on_line,
                          .is_long = true});
  if (errors.empty()) return model::without_value(done);
  return std::unexpected(model::Error{
      .what = fmt::format("PostgreSQL {} cannot take the schema: {}{}", major_of(trial),
                          fmt::join(errors, "; "), count > kErrorsShown ? "; and more" : "")});
}

}  // namespace

model::Result<Notes> try_schema(const Context& serving, const Context& trial,
                                const Beginnings& beginnings) {
  const std::string& scratch = trial.cluster.postgresql.data_directory;
  auto notes =
      run_pg_upgrade({serving, trial, beginnings, serving.cluster.postgresql.data_directory,
                      scratch, Transfer::check});
  auto done = model::without_value(notes);
  if (done) done = restart_trial(trial, {"-b"});
  if (done) done = restore_schema(serving, trial, beginnings);
  if (done) done = restart_trial(trial, {});
  if (done)
    for (const auto& more : {gather_statistics(trial), update_extensions(trial)})
      notes->insert(notes->end(), more.begin(), more.end());
  const auto removed = remove_data(serving, scratch, major_of(trial));
  if (!done || !removed) return std::unexpected((done ? removed : done).error());
  return notes;
}

}  // namespace pgmahout::act::upgrade
