#include "controller/report/made_inventory.hpp"

#include <nlohmann/json.hpp>
#include <tuple>
#include <vector>

#include "controller/model/safe_text.hpp"

namespace pgmahout::report {

namespace {

std::vector<std::string> next_commands(const model::MadeInventory& made) {
  const std::string directory = model::shell_word(made.directory);
  return {"export ANSIBLE_VAULT_PASSWORD_FILE=" + model::shell_word(made.vault_password_file),
          "pgmahout inventory -i " + directory, "pgmahout bootstrap -i " + directory,
          "pgmahout verify -i " + directory};
}

std::string list_of(const std::string& title, const std::vector<std::string>& lines) {
  std::string text = lines.empty() ? "" : title + "\n";
  for (const auto& line : lines) text += "  " + line + "\n";
  return text;
}

// Tells the user in advance what will happen to the adopted server.
std::string adopted_text(const model::NewInventory& asked) {
  if (!asked.adopted) return "";
  const auto& [node, server] = std::tie(asked.adopted->node, asked.adopted->postgresql);
  return "\nThe cluster is built from PostgreSQL " + asked.postgresql_version + "/" +
         server.instance + " on " + node + ". Its data, port and passwords stay.\n" +
         "It restarts once, for a few seconds, after you confirm. Until then there is nothing to "
         "undo.\n" +
         list_of("What the restart changes:", asked.adopted->changes) +
         list_of("Notes:", asked.adopted->notes);
}

std::string closed_ports_text(const model::MadeInventory& made) {
  std::vector<std::string> lines;
  if (made.closes_pgpool)
    lines.insert(lines.end(),
                 {"9999: Pgpool-II cannot verify the servers. To open it all the same,",
                  "      name the clients' networks in pgmahout_pgpool_networks."});
  if (made.lacks_pooler)
    lines.insert(lines.end(),
                 {"6432: this system's PgBouncer crashes when some drivers cancel a query. To use",
                  "      it all the same, set pgmahout_pgbouncer: true."});
  return list_of("\nClients use port 5000. These are closed:", lines);
}

std::string advice_on_the_vault(const model::MadeInventory& made) {
  std::string secrets = std::string("All secrets of the cluster are ") +
                        (made.inventory.other_site.may_follow_us() ? "the first site's," : "new") +
                        " and stored in the vault: group_vars/postgres/vault\n";
  if (!made.vault_password_is_new) return secrets;
  return secrets + "The vault's password is in " + made.vault_password_file +
         "\n"
         "Keep it safe in a password manager: the vault cannot be read without it, and\n"
         "anyone with both has every password. git ignores the file.\n";
}

}  // namespace

std::string made_inventory_text(const model::MadeInventory& made) {
  const auto& asked = made.inventory;
  std::string text =
      "created " + made.directory + ": cluster " + asked.cluster_name + ", PostgreSQL" +
      (asked.names_version || !asked.system.empty() ? " " + asked.postgresql_version : "") +
      " on " + std::to_string(asked.nodes.size()) + " nodes" +
      (asked.nodes.back().witness ? " with the witness " + asked.nodes.back().name : "") +
      (asked.vip.empty() ? "" : ", virtual IP " + asked.vip) + " in " + asked.network + "\n";
  for (const auto& file : made.files) text += "  " + file + "\n";
  text += adopted_text(asked) + closed_ports_text(made);
  text += "\n" + advice_on_the_vault(made) + "\nNext:\n";
  for (const auto& command : next_commands(made)) text += "  " + command + "\n";
  return text + "pgmahout also accepts --vault-password-file instead of the variable.\n";
}

namespace {

const char* first_role(const model::NewInventory& asked, const model::NewNode& node) {
  if (node.witness) return "witness";
  return asked.is_first_primary(node) ? "primary" : "standby";
}

}  // namespace

std::string made_inventory_json(const model::MadeInventory& made) {
  using nlohmann::json;
  const auto& asked = made.inventory;
  json nodes = json::array();
  for (const auto& node : asked.nodes)
    nodes.push_back(
        {{"name", node.name}, {"address", node.address}, {"role", first_role(asked, node)}});
  json document{{"directory", made.directory},
                {"files", made.files},
                {"vault_password_file", made.vault_password_file},
                {"vault_password_is_new", made.vault_password_is_new},
                {"cluster_name", asked.cluster_name},
                {"nodes", nodes},
                {"vip", asked.vip},
                {"network", asked.network},
                {"postgresql_version", std::stoi(asked.postgresql_version)},
                {"failover_profile", asked.profile},
                {"synchronous", asked.synchronous},
                {"ssh_user", asked.ssh_user},
                {"warnings", made.warnings},
                {"next", next_commands(made)}};
  if (asked.adopted)
    document["adopted"] = {{"node", asked.adopted->node},
                           {"instance", asked.adopted->postgresql.instance},
                           {"changes", asked.adopted->changes},
                           {"notes", asked.adopted->notes}};
  return document.dump(2, ' ', false, json::error_handler_t::replace) + "\n";
}

}  // namespace pgmahout::report
