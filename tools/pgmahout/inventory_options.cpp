#include "inventory_options.hpp"

#include "act/bootstrap/playbook.hpp"
#include "ask_ansible.hpp"
#include "passing_line.hpp"
#include "ports/local/host_names.hpp"
#include "ports/local/local_shell.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kToResolve = std::chrono::minutes(2);

// Reads the inventory as site.yml would: with the group_vars beside the playbook, and through
// Ansible where our own reader is not enough.
void use_ansible(inventory::LoadOptions& load) {
  if (const auto playbook = act::find_playbook({}, load.inventory); playbook)
    load.playbook_directory = playbook->parent_path();
  load.ask = [](const inventory::AnsibleQuestion& question) {
    const StatusLine asking("running Ansible to resolve this inventory");
    ports::SystemClock clock;
    ports::local::LocalShell shell;
    return ask_ansible(shell, question, ports::Deadline(clock, kToResolve));
  };
}

void name_inventory(inventory::LoadOptions& load, const std::string& name) {
  if (!load.inventory.empty()) return load.more_inventories.emplace_back(name), void();
  load.inventory = name;
  load.addresses_of = ports::local::addresses_of_host;
  use_ansible(load);
}

}  // namespace

std::vector<std::string> ansible_arguments(const inventory::LoadOptions& load) {
  std::vector<std::string> words;
  for (const auto& inventory : load.more_inventories)
    words.insert(words.end(), {"-i", inventory.string()});
  for (const auto& given : load.extra_vars) words.insert(words.end(), {"-e", given});
  for (const auto& id : load.vault_ids) words.insert(words.end(), {"--vault-id", id});
  return words;
}

CLI::Option* add_inventory_options(CLI::App& command, inventory::LoadOptions& load,
                                   const std::string& help) {
  CLI::Option* inventory = command.add_option_function<std::string>(
      "-i,--inventory", [&load](const std::string& name) { name_inventory(load, name); }, help);
  inventory->trigger_on_parse();
  command
      .add_option_function<std::string>(
          "-e,--extra-vars",
          [&load](const std::string& given) { load.extra_vars.push_back(given); },
          "Variables as for ansible-playbook; repeatable. Pass secrets in a file: @FILE")
      ->trigger_on_parse();
  command.add_option("--vault-password-file", load.vault_password_file,
                     "File with the vault's password");
  command
      .add_option_function<std::string>(
          "--vault-id", [&load](const std::string& id) { load.vault_ids.push_back(id); },
          "LABEL@FILE as for ansible-playbook; repeatable")
      ->trigger_on_parse();
  return inventory;
}

}  // namespace pgmahout::cli
