#include "controller/inventory/init/adopted.hpp"

#include <fmt/format.h>

#include "controller/inventory/init/new_files.hpp"
#include "model/private_value.hpp"

namespace pgmahout::inventory {

namespace {

using model::AdoptedServer;
using Rules = std::vector<model::HbaRule>;

std::string vault_name(std::string_view kind, std::size_t index) {
  return fmt::format("vault_adopted_{}_{}", kind, index + 1);
}

std::string reference(const std::string& name) { return "\"{{ " + name + " }}\""; }

// LDAP and RADIUS rules carry a password in their options.
bool holds_secret(const model::HbaRule& rule) {
  return rule.options.contains("passwd") || rule.options.contains("secret");
}

bool holds_secret(const std::string& parameter, const std::string& value) {
  return model::shown_value(parameter, value) != value;
}

std::string server_text(const AdoptedServer& adopted) {
  const auto& server = adopted.postgresql;
  std::string text = fmt::format(
      "pgmahout_adopt: {}\n"
      "pgmahout_postgresql_instance: {}\n"
      "pgmahout_postgresql_port: {}\n"
      "pgmahout_postgresql_data_directory: {}\n"
      "pgmahout_postgresql_archive_directory: {}\n",
      yaml_text(adopted.node), yaml_text(server.instance), server.port,
      yaml_text(server.data_directory), yaml_text(server.archive_directory));
  if (server.max_connections > 0)
    text += fmt::format("pgmahout_max_connections: {}\n", server.max_connections);
  if (adopted.num_init_children > 0)
    text += fmt::format("pgmahout_num_init_children: {}\n", adopted.num_init_children);
  return text + fmt::format(
                    "pgmahout_max_wal_senders: {}\n"
                    "pgmahout_max_replication_slots: {}\n"
                    "# The cluster's own roles, added to the existing ones.\n"
                    "pgmahout_superuser: {}\n"
                    "pgmahout_replication_user: {}\n"
                    "pgmahout_pgpool_user: {}\n",
                    server.max_wal_senders, server.max_replication_slots,
                    yaml_text(server.superuser), yaml_text(server.replication_user),
                    yaml_text(adopted.pgpool_user));
}

std::string settings_text(const model::Parameters& settings) {
  std::string text =
      "# Its parameters. If you remove one, pgmahout's default applies.\n"
      "pgmahout_postgresql_settings:\n";
  for (std::size_t secrets = 0; const auto& [name, value] : settings)
    text += fmt::format(
        "  {}: {}\n", name,
        holds_secret(name, value) ? reference(vault_name("setting", secrets++)) : yaml_text(value));
  return text;
}

std::string packages_text(const std::vector<std::string>& packages) {
  if (packages.empty()) return "";
  std::string text = "# The packages of its extensions, for every node.\npgmahout_packages:\n";
  for (const auto& package : packages) text += "  - " + yaml_text(package) + "\n";
  return text;
}

std::string rules_text(const std::string& key, const Rules& rules) {
  if (rules.empty()) return key + ": []\n";
  std::string text = key + ":\n";
  for (std::size_t index = 0; index < rules.size(); ++index) {
    const auto& rule = rules[index];
    text += fmt::format("  - type: {}\n    database: {}\n    user: {}\n", yaml_text(rule.type),
                        yaml_text(rule.database), yaml_text(rule.user));
    if (!rule.address.empty()) text += fmt::format("    address: {}\n", yaml_text(rule.address));
    text += fmt::format("    method: {}\n", yaml_text(rule.method));
    if (rule.options.empty()) continue;
    text +=
        fmt::format("    options: {}\n", holds_secret(rule) ? reference(vault_name("rule", index))
                                                            : yaml_text(rule.options));
  }
  return text;
}

}  // namespace

std::string adopted_text(const AdoptedServer& adopted) {
  return "---\n"
         "# The existing PostgreSQL server that the cluster is built from, as found.\n" +
         server_text(adopted) + packages_text(adopted.packages) +
         settings_text(adopted.postgresql.settings) +
         "# Access rules of the servers, taken from its pg_hba.conf.\n" +
         rules_text("pgmahout_postgresql_hba", adopted.postgresql.hba_rules) +
         "# Access rules for connections through the virtual address.\n" +
         rules_text("pgmahout_pool_hba", adopted.pool_rules);
}

std::string adopted_users_text(const AdoptedServer& adopted) {
  const auto& users = adopted.postgresql.users;
  std::string text =
      "---\n"
      "# Roles that may log in through the virtual address, with their current\n"
      "# passwords. For some roles only the hash is known.\n";
  text += users.empty() ? "pgmahout_users: []\n" : "pgmahout_users:\n";
  for (std::size_t index = 0; index < users.size(); ++index)
    text += fmt::format("  - name: {}\n    {}: {}\n", yaml_text(users[index].name),
                        users[index].password_hash.empty() ? "password" : "password_hash",
                        reference(vault_name("user", index)));
  return text +
         "# Additional databases to create. Existing databases are kept.\n"
         "pgmahout_databases: []\n";
}

model::Secret adopted_secrets(const AdoptedServer& adopted) {
  std::string text;
  const auto& server = adopted.postgresql;
  for (std::size_t index = 0; index < server.users.size(); ++index) {
    const auto& user = server.users[index];
    const auto& secret = user.password_hash.empty() ? user.password : user.password_hash;
    text += vault_name("user", index) + ": " + yaml_text(secret.reveal()) + "\n";
  }
  for (std::size_t index = 0; index < server.hba_rules.size(); ++index)
    if (holds_secret(server.hba_rules[index]))
      text += vault_name("rule", index) + ": " + yaml_text(server.hba_rules[index].options) + "\n";
  for (std::size_t secrets = 0; const auto& [name, value] : server.settings)
    if (holds_secret(name, value))
      text += vault_name("setting", secrets++) + ": " + yaml_text(value) + "\n";
  return model::Secret(std::move(text));
}

}  // namespace pgmahout::inventory
