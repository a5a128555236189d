#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>

#include "commands.hpp"
#include "controller/inventory/hosts.hpp"
#include "controller/inventory/load.hpp"
#include "controller/inventory/to_json.hpp"
#include "inventory_options.hpp"
#include "model/description.hpp"

namespace pgmahout::cli {

namespace {

struct InventoryOptions {
  inventory::LoadOptions load;
  bool list = false;
  bool with_secrets = false;
};

model::ExitCode list_hosts(const InventoryOptions& options) {
  inventory::Diagnostics diagnostics;
  const inventory::Vault vault(options.load.vault_password_file);
  const auto hosts = read_hosts({.inventory = options.load.inventory,
                                 .more_inventories = options.load.more_inventories,
                                 .playbook_directory = options.load.playbook_directory,
                                 .extra_vars = options.load.extra_vars},
                                vault, diagnostics);
  for (const auto& warning : diagnostics.warnings) std::cerr << "pgmahout: " << warning << "\n";
  if (!diagnostics.errors.empty()) return refuse(diagnostics.errors);
  nlohmann::json list = nlohmann::json::object();
  for (const auto& host : hosts)
    list[host.name] = inventory::to_json(host.variables, options.with_secrets);
  std::cout << list.dump(2) << "\n";
  return model::ExitCode::ok;
}

model::ExitCode describe(const InventoryOptions& options) {
  const auto loaded = inventory::load(options.load);
  if (!loaded) return refuse(loaded.error());
  for (const auto& warning : loaded->warnings) std::cerr << "pgmahout: " << warning << "\n";
  for (const auto& note : loaded->notes) std::cerr << "pgmahout: " << note << "\n";
  std::cout << model::to_json(loaded->cluster).dump(2) << "\n";
  return model::ExitCode::ok;
}

}  // namespace

void add_inventory(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "inventory", "Check an inventory and print the cluster that it describes, without secrets");
  command->footer("example: pgmahout inventory -i inventories/mine");
  const auto options = std::make_shared<InventoryOptions>();
  add_inventory_options(*command, options->load)->required();
  command->add_option("--facts", options->load.facts, "JSON file with host facts, or - for stdin");
  auto* list = command->add_flag("--list", options->list,
                                 "Print the merged variables of all hosts instead, as "
                                 "ansible-inventory does, but without secrets");
  command
      ->add_flag("--with-secrets", options->with_secrets,
                 "Include secrets, as written in the inventory")
      ->needs(list);
  command->callback([options, &action] {
    action = [options] { return options->list ? list_hosts(*options) : describe(*options); };
  });
}

}  // namespace pgmahout::cli
