#include "node/act/upgrade/server_beside.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <sstream>

#include "model/commit_guard_names.hpp"
#include "model/wal_file.hpp"
#include "node/act/backup/queue.hpp"
#include "node/act/clone/tablespaces.hpp"
#include "node/act/replication/conninfo.hpp"
#include "node/act/replication/standby_files.hpp"
#include "node/act/storage/own_places.hpp"
#include "node/observe/data_directory.hpp"
#include "ports/files.hpp"
#include "render/pg_hba.hpp"
#include "render/subject.hpp"

namespace pgmahout::act::upgrade {

namespace {

// The unit runs this script if it exists.
constexpr const char* kStartScript = "/start";
constexpr const char* kAutoConf = "postgresql.auto.conf";

// The directory stays if anything else is in it.
Done remove_entries_of_data(const std::filesystem::path& directory) {
  for (const auto name : observe::kEntriesOfData)
    if (auto done = ports::remove_tree(directory / name); !done) return done;
  std::error_code not_empty;
  if (!std::filesystem::is_symlink(directory, not_empty))
    std::filesystem::remove(directory, not_empty);
  return {};
}

// The user may have edited them.
Done keep_edited_files(const Context& beside) {
  const std::filesystem::path data = beside.cluster.postgresql.data_directory;
  const std::filesystem::path place =
      fmt::format("{}/configuration-{}", beside.layout.state, major_of(beside));
  std::error_code failure;
  auto done = ports::make_directories(place);
  for (const char* name : {"postgresql.conf", "pg_hba.conf", "pg_hba.conf.backup", "pg_ident.conf",
                           "pg_ident.conf.backup"})
    if (done && std::filesystem::exists(data / name, failure)) {
      done = ports::remove_tree(place / name);
      if (done) done = ports::copy_file(data / name, place / name);
    }
  return done;
}

// The rest of PostgreSQL's message may quote the value, and that may be a secret.
std::string rejected_parameter(const std::string& errors) {
  constexpr std::string_view kBeforeName = "parameter \"";
  const auto at = errors.find(kBeforeName);
  if (at == std::string::npos) return "a value";
  const auto begin = at + kBeforeName.size();
  return errors.substr(begin, errors.find('"', begin) - begin);
}

// Only postgres and root can reach the socket.
std::string rules_for_nodes(const model::Cluster& cluster) {
  const char* type = cluster.tls.mode == model::TlsMode::required ? "hostssl" : "host";
  std::string rules = "local all all trust\n";
  for (const auto& address : render::cluster_addresses(cluster))
    rules += fmt::format("{} all,replication {},\"{}\" {} scram-sha-256\n", type, model::kNodeRole,
                         cluster.postgresql.replication_user, address);
  return rules;
}

void add_options(std::vector<std::string>& options, const model::Parameters& parameters) {
  for (const auto& [name, value] : parameters)
    options.insert(options.end(), {"-c", fmt::format("{}={}", name, value)});
}

// The WAL is archived as ever, so that the backups have no gap if this version serves again.
model::Parameters parameters_beside(const Context& beside) {
  return {{"archive_mode", "on"},
          {"archive_command",
           kept_file(major_of(beside), render::archive_script(beside.layout)) + " %p %f"},
          {"default_transaction_read_only", "on"},
          {"max_logical_replication_workers", "4096"},  // max_worker_processes is the limit
          {"wal_receiver_timeout", "60s"},
          {"wal_sender_timeout", "60s"},
          // A switch waits until a subscription's last commit is flushed.
          {"wal_writer_delay", "10ms"}};
}

// status reads the files, because postgres may not read the journal.
model::Parameters port_and_log(const Context& beside) {
  return {{"port", std::to_string(beside.cluster.postgresql.port)},
          {"logging_collector", "on"},
          {"log_destination", "stderr,syslog"},
          {"log_directory", logs_beside(beside)},
          {"log_filename", "%a.log"},
          {"log_rotation_age", "1d"},
          {"log_truncate_on_rotation", "on"},
          {"log_error_verbosity", "default"},
          {"log_line_prefix", "%m [%p] %b: "},
          {"lc_messages", "C"}};
}

void allow_removal_of_tablespaces(const std::string& data_directory) {
  std::error_code missing;
  std::filesystem::permissions(data_directory + "/pg_tblspc", std::filesystem::perms::owner_write,
                               std::filesystem::perm_options::add, missing);
}

}  // namespace

std::string logs_beside(const Context& context) { return home_of(context) + "/log"; }

Done pg_ctl(const Context& version, const std::string& data,
            const std::vector<std::string>& words) {
  const std::string log = home_of(version) + "/copy.log";
  ports::Command command{.argv = {version.layout.postgresql_bin + "/pg_ctl", "--pgdata=" + data,
                                  "--log=" + log, "--timeout=86400"}};
  command.argv.append_range(words);
  auto done = model::without_value(run_program(version, command));
  if (!done) done.error().hint = "see " + log;
  return done;
}

// The command line wins over postgresql.auto.conf.
model::Result<std::vector<std::string>> closed_options(const Context& beside) {
  const std::string home = home_of(beside);
  const std::string rules = rules_for_nodes(beside.cluster);
  auto done = ports::make_directories(home);
  if (done) done = ports::replace_files({{home + "/hba.conf", rules}, {home + "/ident.conf", ""}});
  if (!done) return std::unexpected(done.error());
  std::vector<std::string> options;
  add_options(options, {{"config_file", kept_file(major_of(beside), beside.layout.postgresql_conf +
                                                                        "/postgresql.conf")},
                        {"hba_file", home + "/hba.conf"},
                        {"ident_file", home + "/ident.conf"},
                        {"external_pid_file", home + "/pid"},
                        {"unix_socket_directories", home},
                        {"archive_mode", "off"},
                        {"restore_command", ""},
                        {"synchronous_standby_names", ""},
                        {model::commit_guard::kDataDirectory, ""},
                        {"shared_buffers", "128MB"}});
  return options;
}

Done write_passfile(const Context& serving, const Context& beside) {
  const auto text = ports::read_file(passfile(serving));
  if (!text) return std::unexpected(text.error());
  const std::string port = fmt::format(":{}:", serving.cluster.postgresql.port);
  std::string moved;
  std::istringstream lines(*text);
  for (std::string line; std::getline(lines, line);)
    if (const auto at = line.find(port + "*:"); at != std::string::npos)
      moved +=
          line.replace(at, port.size(), fmt::format(":{}:", beside.cluster.postgresql.port)) + "\n";
  if (auto done = ports::make_directories(home_of(beside)); !done) return done;
  return ports::write_file(passfile(beside), moved);
}

std::string own_settings(const Context& context) {
  return clone::without_parameters(
      context.server.data_file(kAutoConf), [](const std::string& name) {
        return name.starts_with("primary_") || name.starts_with("recovery_target");
      });
}

Done set_role(const Context& context, const model::Node& primary) {
  const bool is_standby = primary.name != context.self.name;
  std::string settings = own_settings(context);
  if (is_standby)
    settings +=
        clone::standby_auto_conf("", {.primary_conninfo = primary_conninfo(context, primary),
                                      .primary_slot_name = context.self.slot_name});
  const auto done =
      ports::write_file(context.cluster.postgresql.data_directory + "/" + kAutoConf, settings);
  return done ? context.server.set_standby_signal(is_standby) : done;
}

Done start_beside(const Context& beside, const model::Node& primary) {
  if (beside.server.postmaster()) return {};
  const auto done = set_role(beside, primary);
  return done ? run_beside(beside, parameters_beside(beside)) : done;
}

Done run_beside(const Context& beside, const model::Parameters& more) {
  if (beside.server.postmaster()) return {};
  auto argv = closed_options(beside);
  if (!argv) return std::unexpected(argv.error());
  // The configuration names the directory of the version's own data.
  add_options(*argv, {{"data_directory", beside.cluster.postgresql.data_directory}});
  add_options(*argv, port_and_log(beside));
  add_options(*argv, more);
  argv->insert(argv->begin(), {beside.layout.postgresql_bin + "/postgres", "-D",
                               beside.cluster.postgresql.data_directory});
  auto done = ports::remove_tree(logs_beside(beside));
  if (done)
    done = ports::write_file(home_of(beside) + kStartScript, "exec " + ports::quote(*argv) + "\n");
  return done ? beside.server.start(beside.deadline) : done;
}

Done stop_beside(const Context& beside) {
  const std::string script = home_of(beside) + kStartScript;
  std::error_code failure;
  if (!std::filesystem::exists(script, failure) && !beside.server.postmaster()) return {};
  auto done = ports::remove_tree(script);
  if (done) done = ports::sync_directory(home_of(beside));
  if (!done) return done;
  // Not by stop(): that would also end a server on these data that serves.
  return stop_unit(beside, beside.layout.postgresql_service);
}

Done check_settings(const Context& beside, const std::string& settings) {
  const std::string file = home_of(beside) + "/settings.conf";
  auto done = ports::make_directories(home_of(beside));
  // A missing postgresql.auto.conf would be the first thing that it reports.
  if (done)
    done = ports::replace_files({{file, settings}, {home_of(beside) + "/" + kAutoConf, ""}});
  if (!done) return done;
  const auto tried =
      beside.shell.run({.node = beside.self.name},
                       {.argv = {beside.layout.postgresql_bin + "/postgres", "-D", home_of(beside),
                                 "--config-file=" + file, "-C", "port"},
                        .environment = {{"LC_ALL", "C"}}},
                       beside.deadline);
  if (!tried || tried->exit_status == 0) return model::without_value(tried);
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::refused,
                   .what = fmt::format("PostgreSQL {} rejects {}, which ALTER SYSTEM has set",
                                       major_of(beside), rejected_parameter(tried->errors)),
                   .node = beside.self.name,
                   .hint = "remove it with ALTER SYSTEM RESET"});
}

Done remove_links_to_tablespaces(const std::string& data_directory) {
  allow_removal_of_tablespaces(data_directory);
  return ports::remove_tree(data_directory + "/pg_tblspc");
}

Done remove_data(const Context& context, const std::string& directory, int major,
                 OtherFiles others) {
  constexpr ports::Duration kEndTimeout{20000};
  ports::local::SystemdServer server(context.shell,
                                     {.node = context.self.name, .data_directory = directory});
  auto done = server.stop(ports::StopMode::immediate,
                          ports::Deadline(context.deadline.clock(), kEndTimeout));
  // A half removed directory must not look like a cluster.
  if (done) done = ports::remove_tree(directory + "/global/pg_control");
  for (const auto& location : clone::used_locations(directory))
    if (done) done = clone::clear_location(location, major);
  if (done) done = remove_linked_wal(directory);
  if (!done) return done;
  allow_removal_of_tablespaces(directory);
  return others == OtherFiles::stay ? remove_entries_of_data(directory)
                                    : ports::remove_tree(directory);
}

// The archive may hold files of the user's.
Done remove_version(const Context& beside, OtherFiles others) {
  const auto& postgresql = beside.cluster.postgresql;
  auto done = others == OtherFiles::stay ? keep_edited_files(beside) : Done{};
  if (done) done = remove_data(beside, postgresql.data_directory, major_of(beside), others);
  for (const char* suffix : {"-new", "-old", "-restored"})
    if (done)
      done =
          remove_data(beside, postgresql.data_directory + ".pgmahout" + suffix, major_of(beside));
  for (const char* suffix : {"-journal", "-lock", "-restored.lock"})
    if (done) done = ports::remove_tree(postgresql.data_directory + ".pgmahout" + suffix);
  for (const auto& queue : waiting_directories(beside))
    if (done) done = ports::remove_tree(queue);
  for (const auto& name : archived_in(postgresql.archive_directory))
    if (done && model::is_archived_wal(name))
      done = ports::remove_tree(postgresql.archive_directory + "/" + name);
  std::error_code not_empty;
  std::filesystem::remove(postgresql.archive_directory, not_empty);
  return done;
}

}  // namespace pgmahout::act::upgrade
