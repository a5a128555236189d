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

// Only what the user has chosen, or what an adopted server has.
std::string choices_text(const model::NewInventory& inventory) {
  const auto& adopted = inventory.adopted;
  const bool is_asynchronous = inventory.synchronous == "off";
  std::string text = fmt::format(
      "---\n"
      "# pgmahout settings lists all settings, and the defaults of the others.\n"
      "pgmahout_cluster_name: {}\n",
      yaml_text(inventory.cluster_name));
  const auto add = [&](bool is_chosen, const char* key, const std::string& value) {
    if (is_chosen) text += fmt::format("pgmahout_{}: {}\n", key, value);
  };
  add(model::PerStack(false, true).of(inventory.stack), "stack",
      std::string(model::name_of(inventory.stack)));
  add(inventory.names_version, "postgresql_version", inventory.postgresql_version);
  add(inventory.takes_pgdg, "repository", "pgdg");
  if (adopted) {
    add(true, "repository", adopted->repository);
    add(true, "pgpool_version", yaml_text(adopted->pgpool_version));
    add(adopted->keeps_certificate, "tls", "offered # the server has a certificate of its own");
  }
  add(inventory.profile != (is_asynchronous ? "balanced" : "fast"), "failover_profile",
      inventory.profile);
  add(inventory.synchronous != "quorum", "synchronous", yaml_text(inventory.synchronous));
  add(is_asynchronous, "durability", "preferred # a failover may lose commits, and reports that");
  return text +
         "# Backups lie on one of the nodes until you name a place outside.\n"
         "# Its keys belong into the vault.\n"
         "# pgmahout_backup_target: https://s3.example.com/bucket\n"
         "# Alerts reach nobody until you name receivers. A webhook's key is a secret too.\n"
         "# pgmahout_alert_receivers: ops@example.com, https://hooks.example.com/KEY\n"
         "# pgmahout_mail_server: smtp.example.com:587\n";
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
    "# pgmahout_extensions: [{name: vector, database: app}]\n";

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
    about =
        "# The servers that this cluster follows. Remove this file when it has taken over.\n"
        "# Add pgmahout_migrates_from_ca, by which they are verified.\n";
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
      {group + "cluster.yml", choices_text(inventory)},
      {group + "connection.yml", connection_text(inventory)},
      {std::string(kDatabasesFile), adopted ? adopted_users_text(*adopted) : kDatabasesText},
      {group + "network.yml", network_text(inventory)}};
  if (inventory.proxmox) files.push_back({group + "proxmox.yml", proxmox_text(*inventory.proxmox)});
  if (inventory.other_site.exists()) files.push_back(other_site_file(inventory.other_site));
  if (adopted) files.push_back({group + "adopted.yml", adopted_text(*adopted)});
  return files;
}

}  // namespace pgmahout::inventory
