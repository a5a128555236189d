#include <filesystem>
#include <iostream>
#include <memory>

#include "commands.hpp"
#include "controller/ports/local/own_psql.hpp"
#include "controller/report/connection.hpp"
#include "inventory_options.hpp"
#include "model/entrance.hpp"
#include "ports/files.hpp"
#include "ports/machine_shell.hpp"
#include "render/quote.hpp"
#include "settings/timers.hpp"

// `psql` and `connection-string`. Both ask a node only about PgBouncer.
namespace pgmahout::cli {

namespace {

struct ConnectOptions {
  inventory::LoadOptions load;
  model::ClientLogin login;
  std::string driver = "url";
  std::string ca_file;
  bool with_password = false;
  std::vector<std::string> for_psql;
};

std::expected<model::Cluster, model::Errors> cluster_to_connect_to(const ConnectOptions& options) {
  auto cluster = inventory::load_cluster(options.load);
  if (!cluster || options.login.port != model::ClientPort::pooled) return cluster;
  const bool is_guess = cluster->guessed.contains("pgmahout_pgbouncer") ||
                        (cluster->guessed.contains("pgmahout_pgbouncer_users") &&
                         !model::complete_login(*cluster, options.login));
  if (!is_guess) return cluster;
  ports::MachineShell shell;
  return load_with_hosts(options.load, shell).transform([](auto loaded) {
    return std::move(loaded.cluster);
  });
}

model::Result<std::string> string_for(std::string_view driver, const model::Cluster& cluster,
                                      const model::ClientLogin& login) {
  return report::connection_string(
      driver, cluster, login,
      settings::client_timers(settings::timers_of(cluster.failover_profile)));
}

// The lines name the hosts, so that psql's \connect sends the password to no other.
model::Result<std::string> password_lines(const model::Cluster& cluster,
                                          const model::Secret& password) {
  auto secret = render::quote_pgpass(password.reveal());
  if (!secret) return secret;
  std::string lines;
  for (const auto& host : model::entrance_hosts(cluster))
    lines += render::quote_pgpass(host).value_or("") + ":*:*:*:" + *secret + "\n";
  return lines;
}

// psql asks for a password that the inventory lacks.
model::Result<std::string> target_of_psql(const model::Cluster& cluster, model::ClientLogin login) {
  const auto authorities = ports::local::file_in_memory(cluster.tls.authorities);
  if (!authorities) return authorities;
  login.ca_file = *authorities;
  const auto target = string_for("libpq", cluster, login);
  const auto password = model::password_of(cluster, login.user);
  if (!target || !password) return target;
  const auto lines = password_lines(cluster, *password);
  const auto passfile = lines ? ports::local::file_in_memory(*lines) : lines;
  return passfile ? *target + " passfile=" + *passfile : passfile;
}

// Without a standby that port leads to the primary.
constexpr const char* kReadOnlySession = " options='-c default_transaction_read_only=on'";

model::ExitCode open_psql(const ConnectOptions& options) {
  const auto cluster = cluster_to_connect_to(options);
  if (!cluster) return refuse(cluster.error());
  const auto login = model::complete_login(*cluster, options.login);
  if (!login) return refuse({login.error()});
  const auto target = target_of_psql(*cluster, *login);
  if (!target) return refuse({target.error()});
  auto arguments = options.for_psql;
  arguments.insert(arguments.begin(),
                   "--dbname=" + *target +
                       (login->port == model::ClientPort::read_only ? kReadOnlySession : ""));
  return refuse({ports::local::become_psql(arguments)});
}

// Returns the whole path, because the application has another working directory.
model::Result<std::string> save_authorities(const model::Cluster& cluster,
                                            const std::string& file) {
  constexpr unsigned kReadableByAll = 0644;
  if (cluster.tls.authorities.empty())
    return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                        .what = "the inventory has no pgmahout_tls_ca",
                                        .hint = "leave --ca-file out"});
  std::error_code failure;
  std::string path = std::filesystem::absolute(file, failure).lexically_normal();
  const auto present = ports::read_file(path);
  if (present && *present == cluster.tls.authorities) return path;
  if (std::filesystem::exists(path, failure))
    return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                        .what = path + " exists, and is not this cluster's CA",
                                        .hint = "remove it, or name another file"});
  const auto written = ports::create_file(path, cluster.tls.authorities, kReadableByAll);
  if (!written) return std::unexpected(written.error());
  return path;
}

model::Result<std::string> make_connection_string(const ConnectOptions& options,
                                                  const model::Cluster& cluster) {
  auto login = model::complete_login(cluster, options.login);
  if (!login) return std::unexpected(login.error());
  if (options.with_password) {
    const auto password = model::password_of(cluster, login->user);
    if (!password) return std::unexpected(password.error());
    login->password = *password;
  }
  auto text = string_for(options.driver, cluster, *login);
  if (!text || options.ca_file.empty()) return text;
  const auto saved = save_authorities(cluster, options.ca_file);
  if (!saved) return saved;
  login->ca_file = *saved;
  return string_for(options.driver, cluster, *login);
}

model::ExitCode print_connection_string(const ConnectOptions& options) {
  const auto cluster = cluster_to_connect_to(options);
  if (!cluster) return refuse(cluster.error());
  const auto text = make_connection_string(options, *cluster);
  if (!text) return refuse({text.error()});
  if (!(std::cout << *text << "\n" << std::flush))
    return refuse({{.what = "cannot write to the standard output"}});
  if (!options.with_password) std::cerr << "pgmahout: --with-password adds the password\n";
  if (cluster->has_verifiable_servers() && options.ca_file.empty())
    std::cerr << "pgmahout: --ca-file ca.crt saves the certificate that this string names\n";
  return model::ExitCode::ok;
}

void add_login_options(CLI::App& command, ConnectOptions& options) {
  add_inventory_options(command, options.load)->required();
  auto& login = options.login;
  command.add_option("-U,--user", login.user, "Role (default: the first of pgmahout_users)");
  command.add_option("-d,--database", login.database,
                     "Database (default: the one that the role owns)");
  auto* pooled = command.add_flag_callback(
      "--pooled", [&login] { login.port = model::ClientPort::pooled; }, "Through PgBouncer");
  command
      .add_flag_callback(
          "--read-only", [&login] { login.port = model::ClientPort::read_only; },
          "To a standby, through the port for reads")
      ->excludes(pooled);
}

}  // namespace

void add_psql(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand("psql", "Open psql as the application's user");
  command->footer(
      "example: pgmahout psql -i inventories/mine\n"
      "one query: pgmahout psql -i inventories/mine -c 'select now()'\n"
      "other options of psql: pgmahout psql -i inventories/mine -- --file schema.sql");
  const auto options = std::make_shared<ConnectOptions>();
  add_login_options(*command, *options);
  command
      ->add_option_function<std::string>(
          "-c,--command",
          [options](const std::string& sql) { options->for_psql.push_back("--command=" + sql); },
          "Run this statement and exit; repeatable")
      ->trigger_on_parse();
  const auto further = std::make_shared<std::vector<std::string>>();
  command->add_option("options", *further, "After --: further options for psql");
  command->callback([options, further, &action] {
    options->for_psql.insert(options->for_psql.end(), further->begin(), further->end());
    action = [options] { return open_psql(*options); };
  });
}

void add_connection_string(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "connection-string", "Print a connection string for a driver, or an environment file");
  command->footer(
      "example: pgmahout connection-string jdbc -i inventories/mine\n"
      "for a service: pgmahout connection-string env -i inventories/mine --with-password "
      "--ca-file ca.crt");
  const auto options = std::make_shared<ConnectOptions>();
  command
      ->add_option("driver", options->driver,
                   "psycopg, PHP, Ruby and Perl take libpq or url; env is an environment file")
      ->check(CLI::IsMember(report::driver_names()))
      ->capture_default_str();
  add_login_options(*command, *options);
  command->add_flag("--with-password", options->with_password,
                    "Put the role's password from the vault into the output");
  command->add_option("--ca-file", options->ca_file,
                      "Save the certificate of the cluster's CA there, and name it in the output");
  command->callback(
      [options, &action] { action = [options] { return print_connection_string(*options); }; });
}

}  // namespace pgmahout::cli
