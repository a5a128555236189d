#include "controller/decide/adoption.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <string_view>
#include <utility>

#include "model/parse.hpp"

namespace pgmahout::decide {

namespace {

using model::Error;
using model::ErrorKind;
using model::FoundServer;

constexpr int kUsualClients = 32;
constexpr int kUsualSenders = 10;

Error cannot(std::string what, std::string hint) {
  return {.kind = ErrorKind::refused, .what = std::move(what), .hint = std::move(hint)};
}

std::string value_of(const FoundServer& found, const std::string& name) {
  const auto parameter = found.parameters.find(name);
  return parameter == found.parameters.end() ? "" : parameter->second.value;
}

std::string joined(const std::vector<std::string>& words) {
  std::string text;
  for (const auto& word : words) text += (text.empty() ? "" : ", ") + word;
  return text;
}

// Why the server could not be inspected.
Error nothing_known(const FoundServer& found, const std::string& node) {
  if (!found.sudo_error.empty())
    return cannot(
        "the SSH user on " + node +
            " cannot become root, which is needed to inspect the server: " + found.sudo_error,
        "name another user with --ssh-user, or give this user passwordless sudo");
  if (!found.error.empty())
    return cannot("PostgreSQL " + found.instance.title() + " on " + node +
                      " did not report its configuration: " + found.error,
                  "its pg_hba.conf must let the OS user postgres connect as superuser: local all "
                  "postgres peer");
  std::vector<std::string> running;
  for (const auto& instance : found.instances)
    if (instance.state.starts_with("online")) running.push_back(instance.title());
  if (running.empty())
    return cannot(
        "no PostgreSQL server installed from Debian or Ubuntu packages is running on " + node,
        "start it; if it runs in a container or was installed another way, first copy its data to "
        "a server installed from packages");
  return cannot(node + " runs several PostgreSQL instances: " + joined(running),
                "choose one, for example with --instance " + running.front());
}

void about_slots(const FoundServer& found, const AdoptionRequest& request, model::Errors& errors) {
  for (const auto& slot : found.logical_slots)
    if (!request.lost_slots.contains(slot))
      errors.push_back(
          cannot(request.node + " has the logical slot " + slot + ", which a failover loses",
                 "accept it with --lose-slots " + slot));
}

void about_rules(const FoundServer& found, const AdoptionRequest& request, model::Errors& errors) {
  for (const auto& rule : found.rules) {
    const std::string who = rule.type + " " + rule.database + " " + rule.user + " " + rule.address;
    if (rule.method == "trust" && !request.keeps_trust)
      errors.push_back(
          cannot("the pg_hba.conf of " + request.node +
                     " has a trust rule, which needs no password: " + who,
                 "accept it with --keep-trust, or first change the rule to require a password"));
    if (rule.options.contains("map="))
      errors.push_back(cannot(
          "the pg_hba.conf of " + request.node + " uses a map of pg_ident.conf: " + who,
          "the cluster replaces pg_ident.conf; first change the rule so that it needs no map"));
  }
}

// Applications find it by the path.
void about_sockets(const FoundServer& found, const AdoptionRequest& request,
                   model::Errors& errors) {
  const std::string sockets = value_of(found, "unix_socket_directories");
  if (sockets == "/var/run/postgresql" || sockets == "/run/postgresql") return;
  errors.push_back(cannot(
      request.node + " has sockets in " + sockets +
          ", and the cluster's servers have theirs in /var/run/postgresql only",
      "have applications connect there, set unix_socket_directories to it and restart the server"));
}

std::string free_name(const std::string& wanted, const std::set<std::string>& taken) {
  std::string name = wanted;
  for (int number = 2; taken.contains(name); ++number) name = wanted + "_" + std::to_string(number);
  return name;
}

bool is_hash(const model::Secret& stored) { return stored.reveal().starts_with("md5"); }

// The client roles. Standbys do not connect through Pgpool-II, and its files allow no colon in a
// name.
bool is_client(const model::FoundRole& role) {
  return !role.stored.empty() && (role.superuser || !role.replication) && !role.name.contains(':');
}

void add_users(const FoundServer& found, const AdoptionRequest& request,
               model::AdoptedServer& adopted) {
  std::vector<std::string> left_out;
  for (const auto& role : found.roles) {
    if (!is_client(role)) continue;
    const auto password = request.passwords.find(role.name);
    model::DatabaseUser user{.name = role.name};
    if (password != request.passwords.end())
      user.password = password->second;
    else if (is_hash(role.stored))
      user.password_hash = role.stored;
    else
      left_out.push_back(role.name);
    if (left_out.empty() || left_out.back() != role.name)
      adopted.postgresql.users.push_back(std::move(user));
  }
  if (!left_out.empty())
    adopted.notes.push_back(joined(left_out) +
                            ": can connect directly to the servers as before; to connect through "
                            "Pgpool-II, add the password to pgmahout_users");
}

// Debian makes a certificate for each host, which no client can verify through a failover.
bool has_own_certificate(const FoundServer& found) {
  return value_of(found, "ssl") == "on" &&
         value_of(found, "ssl_cert_file") != "/etc/ssl/certs/ssl-cert-snakeoil.pem";
}

// With required TLS a rule "host" admits only clients that encrypt, so it gets a twin.
void add_tls(const FoundServer& found, model::AdoptedServer& adopted) {
  adopted.keeps_certificate = has_own_certificate(found);
  if (adopted.keeps_certificate) {
    adopted.notes.emplace_back(
        "the server keeps its certificate, so the nodes cannot verify each other: give each host "
        "one in pgmahout_tls_certificate, and set pgmahout_tls: required");
    return;
  }
  for (const char* name : {"ssl", "ssl_cert_file", "ssl_key_file"})
    adopted.postgresql.settings.erase(name);
  adopted.notes.emplace_back(
      "the server gets a certificate of the cluster's CA; clients may still log in without TLS, "
      "until you remove the rules of type hostnossl");
  auto& rules = adopted.postgresql.hba_rules;
  for (auto rule = rules.begin(); rule != rules.end(); ++rule)
    if (rule->type == "host" && rule->method != "reject") {
      auto twin = *rule;
      twin.type = "hostnossl";
      rule = rules.insert(std::next(rule), std::move(twin));
    }
}

void add_rules(const FoundServer& found, model::AdoptedServer& adopted) {
  adopted.postgresql.hba_rules = found.rules;
  adopted.pool_rules = pool_rules(found);
  const auto is_remote = [](const auto& rule) {
    return rule.type != "local" && rule.database != "replication";
  };
  if (std::cmp_less(adopted.pool_rules.size(), std::ranges::count_if(found.rules, is_remote)))
    adopted.notes.emplace_back(
        "some pg_hba.conf rules cannot be carried over to Pgpool-II (groups, host names, TLS, "
        "methods without a password): review pgmahout_pool_hba, which controls access at its port");
}

int number_in(const std::string& text) { return model::leading_number<int>(text).value_or(0); }

int number_of(const FoundServer& found, const std::string& name) {
  return number_in(value_of(found, name));
}

void add_limits(const FoundServer& found, model::AdoptedServer& adopted) {
  constexpr int kStep = 10;
  adopted.postgresql.max_connections = number_of(found, "max_connections");
  adopted.postgresql.max_wal_senders = std::max(kUsualSenders, number_of(found, "max_wal_senders"));
  adopted.postgresql.max_replication_slots =
      std::max(kUsualSenders, number_of(found, "max_replication_slots"));
  if (2 * found.sessions > kUsualClients)
    adopted.num_init_children = (2 * found.sessions + kStep - 1) / kStep * kStep;
}

// Settings that every node gets, whatever the server had.
void add_changes(const FoundServer& found, model::AdoptedServer& adopted) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 6> kOurs{
      {{"archive_mode", "on"},
       {"listen_addresses", "*"},
       {"password_encryption", "scram-sha-256"},
       {"restart_after_crash", "off"},
       {"wal_log_hints", "on"},
       {"wal_level", "replica"}}};
  for (const auto& [name, ours] : kOurs) {
    const std::string theirs = value_of(found, std::string(name));
    if (theirs != ours && theirs != "logical")
      adopted.changes.push_back(std::string(name) + ": " + theirs + " -> " + std::string(ours));
  }
}

void add_notes(const FoundServer& found, model::AdoptedServer& adopted) {
  if (!found.standbys.empty())
    adopted.notes.push_back(joined(found.standbys) +
                            ": streams from this server; a standby on one of the nodes is adopted "
                            "without a new copy, and any other standby stays outside the cluster");
  if (!found.logical_slots.empty())
    adopted.notes.push_back("a failover loses the logical slots " + joined(found.logical_slots));
  if (!found.unpackaged_files.empty())
    adopted.notes.push_back(
        "the databases need files that belong to no package; copy them to the other hosts: " +
        joined(found.unpackaged_files));
  if (!found.unread_databases.empty())
    adopted.notes.push_back("the OS user postgres cannot connect to " +
                            joined(found.unread_databases) +
                            ": add the packages of the extensions there to pgmahout_packages");
  if (found.pgpool_runs)
    adopted.notes.emplace_back(
        "the Pgpool-II running on this host is not adopted: stop it, move its configuration files "
        "away, and copy the settings you need into pgmahout_pgpool_settings");
  if (!found.checksums)
    adopted.notes.emplace_back("data checksums are off, so corruption on disk goes undetected");
}

// 4.3.5-1 is of the branch 4.3.
std::string pgpool_branch(const std::string& package) {
  const auto digits = [](char character) {
    return std::isdigit(static_cast<unsigned char>(character)) != 0;
  };
  const bool known =
      package.size() > 2 && digits(package[0]) && package[1] == '.' && digits(package[2]);
  return known ? package.substr(0, 3) : "4.7";
}

// Parameters that the cluster controls: its own, those that differ by node, and those of
// replication.
constexpr std::array<std::string_view, 36> kDecidedByUs{"allow_alter_system",
                                                        "archive_cleanup_command",
                                                        "archive_mode",
                                                        "cluster_name",
                                                        "config_file",
                                                        "data_directory",
                                                        "external_pid_file",
                                                        "full_page_writes",
                                                        "hba_file",
                                                        "hot_standby",
                                                        "ident_file",
                                                        "listen_addresses",
                                                        "max_connections",
                                                        "max_replication_slots",
                                                        "max_slot_wal_keep_size",
                                                        "max_wal_senders",
                                                        "password_encryption",
                                                        "port",
                                                        "primary_conninfo",
                                                        "primary_slot_name",
                                                        "promote_trigger_file",
                                                        "recovery_end_command",
                                                        "restart_after_crash",
                                                        "restore_command",
                                                        "synchronous_standby_names",
                                                        "tcp_keepalives_count",
                                                        "tcp_keepalives_idle",
                                                        "tcp_keepalives_interval",
                                                        "tcp_user_timeout",
                                                        "unix_socket_directories",
                                                        "wal_log_hints",
                                                        "wal_receiver_status_interval",
                                                        "wal_receiver_timeout",
                                                        "wal_retrieve_retry_interval",
                                                        "wal_sender_timeout",
                                                        "recovery_min_apply_delay"};

// Parameters that pgmahout would set differently than applications expect of this server.
constexpr std::array<std::string_view, 20> kSuggestedByUs{"datestyle",
                                                          "effective_cache_size",
                                                          "huge_pages",
                                                          "log_autovacuum_min_duration",
                                                          "log_checkpoints",
                                                          "log_destination",
                                                          "log_line_prefix",
                                                          "log_lock_waits",
                                                          "log_min_duration_statement",
                                                          "log_parameter_max_length",
                                                          "log_replication_commands",
                                                          "log_timezone",
                                                          "logging_collector",
                                                          "maintenance_work_mem",
                                                          "max_wal_size",
                                                          "min_wal_size",
                                                          "shared_buffers",
                                                          "timezone",
                                                          "wal_buffers",
                                                          "work_mem"};

bool is_kept(const std::string& name, const model::FoundParameter& parameter) {
  if (std::ranges::contains(kDecidedByUs, name) || name.starts_with("recovery_target"))
    return false;
  if (name == "wal_level") return parameter.value == "logical";
  if (name == "archive_command" || name == "archive_library")
    return parameter.is_set && !parameter.value.empty() && parameter.value != "(disabled)";
  return parameter.is_set || std::ranges::contains(kSuggestedByUs, name);
}

// Whether Pgpool-II understands every name in the list.
bool is_plain(const std::string& list) {
  return !list.contains('+') && !list.contains("samegroup") && !list.contains("samerole") &&
         !list.contains("sameuser") && !list.contains('/');
}

bool is_numeric(const std::string& address) {
  return address == "all" || address == "samenet" || address == "samehost" || address.contains('/');
}

}  // namespace

model::Errors objections_to_adoption(const FoundServer& found, const AdoptionRequest& request) {
  if (found.data_directory.empty()) return {nothing_known(found, request.node)};
  if (found.in_recovery)
    return {cannot("PostgreSQL " + found.instance.title() + " on " + request.node +
                       " is a standby" + (found.follows.empty() ? "" : " of " + found.follows),
                   "adopt its primary instead")};
  model::Errors errors;
  about_slots(found, request, errors);
  about_rules(found, request, errors);
  about_sockets(found, request, errors);
  return errors;
}

std::vector<model::FoundRole> roles_without_hash(const FoundServer& found) {
  std::vector<model::FoundRole> roles;
  for (const auto& role : found.roles)
    if (is_client(role) && !is_hash(role.stored)) roles.push_back(role);
  return roles;
}

model::AdoptedServer adopt(const FoundServer& found, const AdoptionRequest& request) {
  const bool from_pgdg = found.package.contains("pgdg");
  model::AdoptedServer adopted{.node = request.node,
                               .repository = from_pgdg ? "pgdg" : "distribution",
                               .pgpool_version = pgpool_branch(found.pgpool_package),
                               .pgpool_user = free_name("pgpool", found.taken_names)};
  auto& postgresql = adopted.postgresql;
  postgresql.version = {number_in(found.instance.version), 0, 0};
  postgresql.instance = found.instance.name;
  postgresql.port = static_cast<std::uint16_t>(found.port);
  postgresql.data_directory = found.data_directory;
  postgresql.archive_directory =
      found.data_directory.substr(0, found.data_directory.rfind('/')) + "/archive";
  postgresql.superuser = free_name("pgmahout", found.taken_names);
  postgresql.replication_user = free_name("repl", found.taken_names);
  postgresql.settings = kept_parameters(found);
  adopted.packages = {found.extension_packages.begin(), found.extension_packages.end()};
  add_limits(found, adopted);
  add_users(found, request, adopted);
  add_rules(found, adopted);
  add_tls(found, adopted);
  add_changes(found, adopted);
  add_notes(found, adopted);
  return adopted;
}

model::Parameters kept_parameters(const model::FoundServer& found) {
  model::Parameters kept;
  for (const auto& [name, parameter] : found.parameters)
    if (is_kept(name, parameter)) kept[name] = parameter.value;
  // Writing down a value that the server chose itself would pin it.
  const auto buffers = found.parameters.find("wal_buffers");
  if (buffers != found.parameters.end() && !buffers->second.is_set) kept["wal_buffers"] = "-1";
  return kept;
}

std::vector<model::HbaRule> pool_rules(const model::FoundServer& found) {
  constexpr std::array<std::string_view, 3> kByPassword{"md5", "scram-sha-256", "password"};
  std::vector<model::HbaRule> rules;
  for (const auto& rule : found.rules) {
    const bool remote = rule.type == "host" || rule.type == "hostnossl";
    if (!remote || rule.database == "replication" || !is_plain(rule.database) ||
        !is_plain(rule.user) || !is_numeric(rule.address))
      continue;
    model::HbaRule own = rule;
    own.type = "host";
    own.options.clear();
    if (std::ranges::contains(kByPassword, rule.method))
      own.method = "scram-sha-256";
    else if (rule.method != "reject")
      continue;
    rules.push_back(std::move(own));
  }
  return rules;
}

}  // namespace pgmahout::decide
