#include "controller/inventory/init/new_files.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cctype>

#include "controller/inventory/init/adopted.hpp"
#include "controller/inventory/init/proxmox_questions.hpp"
#include "model/lower_case.hpp"
#include "model/names.hpp"
#include "model/stack.hpp"

namespace pgmahout::inventory {

namespace {

bool is_letter(char character) { return std::isalpha(static_cast<unsigned char>(character)) != 0; }
bool is_decimal(char character) { return std::isdigit(static_cast<unsigned char>(character)) != 0; }

// A word that YAML 1.1 reads as a boolean or null; compared case-insensitively.
bool means_something_to_yaml(std::string_view text) {
  constexpr std::array<std::string_view, 9> kWords{"y",   "n",    "yes",   "no",  "on",
                                                   "off", "true", "false", "null"};
  return std::ranges::contains(kWords, model::lower_case(text));
}

bool is_plain_word(const std::string& text) {
  const auto allowed = [](char c) {
    return is_letter(c) || is_decimal(c) || c == '_' || c == '-' || c == '.';
  };
  return !text.empty() && is_letter(text.front()) && std::ranges::all_of(text, allowed) &&
         !means_something_to_yaml(text);
}

// 10.0.0.180 and 10.0.0.0/24 need no quotes: with several dots they cannot be numbers.
bool is_dotted(const std::string& text) {
  return std::ranges::count(text, '.') == 3 &&
         std::ranges::all_of(text, [](char c) { return is_decimal(c) || c == '.' || c == '/'; });
}

std::string hosts_text(const model::NewInventory& inventory) {
  std::string text =
      "---\n"
      "# The nodes: the hosts of the group postgres. pgmahout_role chooses the primary\n"
      "# when the cluster is created and is ignored afterwards. A node keeps its\n"
      "# pgmahout_node_id until another node is removed.\n"
      "postgres:\n"
      "  hosts:\n";
  int id = 0;
  for (const auto& node : inventory.nodes) {
    text += fmt::format("    {}:\n      ansible_host: {}\n      pgmahout_node_id: {}\n",
                        yaml_text(node.name), yaml_text(node.address), id);
    if (inventory.is_first_primary(node)) text += "      pgmahout_role: primary\n";
    if (node.witness) text += "      pgmahout_witness: true # it votes, and runs no PostgreSQL\n";
    ++id;
  }
  return text;
}

std::string connection_text(const model::NewInventory& inventory) {
  return fmt::format(
      "---\n"
      "# A user with passwordless sudo. Log in to each host once with\n"
      "# ssh, or fill ~/.ssh/known_hosts from your own records: unknown host keys\n"
      "# are refused.\n"
      "ansible_user: {}\n",
      yaml_text(inventory.ssh_user));
}

std::string entrance_text(const model::NewInventory& inventory) {
  const auto line = [](const char* key, const std::string& value, const char* example) {
    return value.empty() ? fmt::format("# {}: {}\n", key, example)
                         : fmt::format("{}: {}\n", key, yaml_text(value));
  };
  return fmt::format(
      "---\n"
      "# The networks of the nodes; the access rules are derived from them.\n"
      "pgmahout_network: {}\n"
      "# Every node takes clients. They list them, or use one address: that of\n"
      "# your load balancer, or one that your executable moves between the nodes.\n"
      "{}{}",
      yaml_text(inventory.network),
      line("pgmahout_entry_address", inventory.entry_address, "db.example.com"),
      line("pgmahout_entry_hook", inventory.entry_hook, "move_address"));
}

std::string network_text(const model::NewInventory& inventory) {
  if (inventory.vip.empty()) return entrance_text(inventory);
  return fmt::format(
      "---\n"
      "# The network of the nodes and the virtual address; the access rules are\n"
      "# derived from it. Clients connect to the virtual address. It must be unused,\n"
      "# outside any DHCP range, and allowed by any firewall that filters addresses.\n"
      "pgmahout_network: {}\n"
      "pgmahout_vip: {}\n",
      yaml_text(inventory.network), yaml_text(inventory.vip));
}

std::string source_text(const model::NewInventory& inventory) {
  return fmt::format(
      "---\n"
      "# distribution: the system's own packages. pgdg: the PostgreSQL project's.\n"
      "# The versions must be ones that this source has for the nodes' system.\n"
      "pgmahout_repository: {}\n"
      "pgmahout_postgresql_version: {}\n",
      model::name_of(inventory.repository), inventory.postgresql_version);
}

std::string patroni_versions_text(const model::NewInventory& inventory) {
  return source_text(inventory) +
         "# The cluster manager. playbooks/convert.yml changes it later.\n"
         "pgmahout_stack: patroni\n";
}

std::string pgpool_versions_text(const model::NewInventory& inventory) {
  if (inventory.adopted)
    return fmt::format(
        "---\n"
        "# The package source and versions of the adopted server.\n"
        "pgmahout_repository: {}\n"
        "pgmahout_postgresql_version: {}\n"
        "pgmahout_pgpool_version: \"{}\"\n",
        inventory.adopted->repository, inventory.postgresql_version,
        inventory.adopted->pgpool_version);
  return source_text(inventory) +
         fmt::format("pgmahout_pgpool_version: \"{}\"\n", inventory.pgpool_version);
}

std::string versions_text(const model::NewInventory& inventory) {
  constexpr model::PerStack kText{pgpool_versions_text, patroni_versions_text};
  return kText.of(inventory.stack)(inventory);
}

// Needed with asynchronous replication: under "required" no failover could ever happen, so the
// rules refuse that combination.
constexpr const char* kDurabilityText =
    "# Asynchronous replication cannot prove that no commit is lost. A failover\n"
    "# promotes a standby anyway and reports what may be lost.\n"
    "pgmahout_durability: preferred\n";

std::string failover_text(const model::NewInventory& inventory) {
  return fmt::format(
      "---\n"
      "# The cluster's name in messages.\n"
      "pgmahout_cluster_name: {}\n"
      "# How soon an unreachable node counts as failed. fast: after 3 s; balanced: 9 s;\n"
      "# safe: tolerates live migrations and snapshots.\n"
      "pgmahout_failover_profile: {}\n"
      "# After two changes of primary within ten minutes, wait this much longer.\n"
      "pgmahout_brake_ms: 10000\n"
      "# If the primary's PostgreSQL crashes, quickest restarts it,\n"
      "# or fails over if a standby would be writable sooner.\n"
      "pgmahout_restart: quickest\n"
      "# Maximum size of each node's WAL archive, and of the WAL that the primary\n"
      "# keeps for an absent standby. auto: a twentieth and a tenth of the disk.\n"
      "pgmahout_archive_size: auto\n"
      "pgmahout_max_slot_wal_keep_size: auto\n"
      "# There are no backups until you name a repository outside the nodes and put\n"
      "# its keys into the vault.\n"
      "# pgmahout_backup_target: https://s3.example.com/bucket\n"
      "# Which standby must acknowledge a commit. quorum: any; priority: the first;\n"
      "# off: none, so a failover may lose commits.\n"
      "pgmahout_synchronous: {}\n"
      "{}",
      yaml_text(inventory.cluster_name), inventory.profile, yaml_text(inventory.synchronous),
      inventory.synchronous == "off" ? kDurabilityText : "");
}

// An adopted server's clients may not use TLS and must keep working.
std::string tls_text(const model::NewInventory& inventory) {
  return fmt::format(
      "---\n"
      "# required: all connections are encrypted. offered: the client chooses.\n"
      "# The CA that signs the servers' certificates is in the vault.\n"
      "pgmahout_tls: {}\n",
      inventory.adopted ? "offered" : "required");
}

constexpr const char* kPoolsText =
    "# Each Pgpool-II serves as many clients as the smallest node's memory carries\n"
    "# (0), and keeps one connection to PostgreSQL for each.\n"
    "pgmahout_num_init_children: 0\n"
    "pgmahout_max_pool: 1\n";

constexpr const char* kPoolerCrashesText =
    "# It is off, because this system's PgBouncer 1.18 crashes when some drivers\n"
    "# cancel a query. Those of libpq do no harm, and 1.21 is repaired.\n";

std::string pgpool_clients_text(const model::NewInventory& inventory) {
  return fmt::format(
      "# Pgpool-II (port 9999) admits these networks; none admits only the nodes.\n{}",
      inventory.pgpool_has_hole
          ? "# In this system's Pgpool-II a logged-in user can run programs as postgres\n"
            "# (see pgmahout verify). Name the clients' networks once that is repaired.\n"
            "pgmahout_pgpool_networks: none\n"
          : "# pgmahout_pgpool_networks: none\n");
}

// An adopted server's access rules may depend on client addresses, which HAProxy hides. It gets
// HAProxy only where its clients would have no other port.
std::string ports_text(const model::NewInventory& inventory) {
  const bool lacks_pooler = inventory.pgbouncer_crashes;
  std::string proxy = fmt::format(
      "---\n"
      "# HAProxy on every node: port 5000 leads to the primary, wherever it is, and\n"
      "# port 5001 to a standby.\n"
      "pgmahout_haproxy: {}\n"
      "# PgBouncer in front of it: port 6432 pools transactions, and its clients get\n"
      "# no error from a planned change of primary.\n{}"
      "pgmahout_pgbouncer: {}\n"
      "# A role's sessions serve all databases, however many there are. This needs\n"
      "# PgBouncer 1.24.\n"
      "pgmahout_pgbouncer_shares_sessions: {}\n",
      !inventory.adopted || inventory.vip.empty() || inventory.pgpool_has_hole,
      lacks_pooler ? kPoolerCrashesText : "", !inventory.adopted && !lacks_pooler, !lacks_pooler);
  if (!model::traits_of({.stack = inventory.stack}).has_pools) return proxy;
  // An adopted server's pools follow the sessions that it had.
  const char* pools = inventory.adopted ? "" : kPoolsText;
  return proxy + pgpool_clients_text(inventory) + pools +
         "# Pgpool-II sends all queries to the primary, so that a client always sees its\n"
         "# own writes.\n"
         "pgmahout_balance_reads: false\n"
         "# When all connections are in use, refuse new clients instead of queuing them.\n"
         "pgmahout_pgpool_settings:\n"
         "  reserved_connections: 1\n";
}

// An adopted server often has monitoring already.
std::string monitoring_text(const model::NewInventory& inventory) {
  return fmt::format(
      "---\n"
      "# Every node runs a Prometheus that watches all of them, with a page at\n"
      "# http://NODE:9090/user/ and alerts. exporters: you have a Prometheus of your\n"
      "# own. off: no monitoring and no alerts.\n"
      "pgmahout_monitoring: {}\n"
      "# Where alerts are sent. Put a webhook URL that contains a key into the vault.\n"
      "# pgmahout_alert_receivers: ops@example.com, https://hooks.example.com/KEY\n"
      "# pgmahout_mail_server: smtp.example.com:587\n",
      yaml_text(inventory.adopted || !inventory.has_monitoring ? "off" : "prometheus"));
}

constexpr const char* kDatabasesText =
    "---\n"
    "# A role and a database for the application. The role's password is in the\n"
    "# vault. Add more to these lists, then run pgmahout apply.\n"
    "pgmahout_users:\n"
    "  - name: app\n"
    "    password: \"{{ vault_app_password }}\"\n"
    "pgmahout_databases:\n"
    "  - name: app\n"
    "    owner: app\n"
    "    # readers: [reports]\n"
    "# Further extensions take one line each, as in {name: vector, database: app}.\n"
    "# This one counts the statements of all databases for pgmahout queries.\n"
    "pgmahout_extensions:\n"
    "  - {name: pg_stat_statements, database: postgres}\n"
    "# Parameters of postgresql.conf. Slow statements are logged, as lock waits are.\n"
    "# Statements such as ALTER ROLE are not counted, because they hold passwords.\n"
    "pgmahout_postgresql_settings:\n"
    "  log_min_duration_statement: 1s\n"
    "  log_parameter_max_length: 0\n"
    "  pg_stat_statements.track_utility: \"off\"\n"
    "# Superusers can log in from the nodes only. To allow another host at port\n"
    "# 5432, add a rule to pgmahout_postgresql_hba.\n"
    "pgmahout_superuser_from_network: false\n";

}  // namespace

std::string yaml_text(const std::string& text) {
  if (is_plain_word(text) || is_dotted(text)) return text;
  // Ansible would take braces for a reference.
  std::string quoted =
      text.contains("{{") || text.contains("{%") || text.contains("{#") ? "!unsafe \"" : "\"";
  for (const char character : text) {
    const auto byte = static_cast<unsigned char>(character);
    constexpr unsigned char kDelete = 0x7f;
    if (byte < ' ' || byte == kDelete) {
      quoted += fmt::format("\\x{:02x}", byte);
      continue;
    }
    if (character == '"' || character == '\\') quoted += '\\';
    quoted += character;
  }
  return quoted + "\"";
}

std::string yaml_lines(const std::string& text) {
  std::string block = "|\n";
  for (std::size_t from = 0; from < text.size();) {
    const std::size_t end = std::min(text.find('\n', from), text.size());
    block += "  " + text.substr(from, end - from) + "\n";
    from = end + 1;
  }
  return block;
}

NewFile other_site_file(const model::OtherSite& site) {
  const char* key = site.begins_as_follower ? "pgmahout_follows" : "pgmahout_followed_by";
  const char* about =
      "# The servers of the other site. This stays as it is when the sites change places.\n"
      "# Both inventories must keep the same vault, users and databases.\n";
  if (site.is_foreign) {
    key = "pgmahout_migrates_from";
    about = "# The servers that this cluster follows. Remove this file when it has taken over.\n";
  }
  return {"group_vars/postgres/other_site.yml",
          fmt::format("---\n{}{}: {}\n", about, key,
                      yaml_text(fmt::format("{}", fmt::join(site.addresses, ", "))))};
}

std::vector<NewFile> open_files(const model::NewInventory& inventory) {
  const std::string group = "group_vars/postgres/";
  const auto& adopted = inventory.adopted;
  std::vector<NewFile> files{
      {"hosts.yml", hosts_text(inventory)},
      {group + "connection.yml", connection_text(inventory)},
      {std::string(kDatabasesFile), adopted ? adopted_users_text(*adopted) : kDatabasesText},
      {group + "failover.yml", failover_text(inventory)},
      {group + "monitoring.yml", monitoring_text(inventory)},
      {group + "network.yml", network_text(inventory)},
      {group + "ports.yml", ports_text(inventory)},
      {group + "tls.yml", tls_text(inventory)},
      {group + "versions.yml", versions_text(inventory)}};
  if (inventory.proxmox) files.push_back({group + "proxmox.yml", proxmox_text(*inventory.proxmox)});
  if (inventory.other_site.exists()) files.push_back(other_site_file(inventory.other_site));
  if (adopted) files.push_back({group + "adopted.yml", adopted_text(*adopted)});
  return files;
}

}  // namespace pgmahout::inventory
