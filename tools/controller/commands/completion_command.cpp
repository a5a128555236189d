#include <iostream>
#include <memory>

#include "command_help.hpp"
#include "commands.hpp"
#include "controller/inventory/hosts.hpp"
#include "controller/inventory/load.hpp"
#include "controller/report/completion_scripts.hpp"
#include "observe/load_description.hpp"

namespace pgmahout::cli {

namespace {

// Errors are ignored: during completion the shell simply offers no names.
std::vector<std::string> known_nodes(const inventory::LoadOptions& load) {
  std::vector<std::string> names;
  if (load.inventory.empty()) {
    const auto cluster = observe::load_description("/etc/pgmahout/cluster.json");
    if (!cluster) return names;
    for (const auto& node : cluster->nodes) names.push_back(node.name);
    return names;
  }
  inventory::Diagnostics ignored;
  const inventory::Vault vault(load.vault_password_file);
  for (const auto& host :
       read_hosts({.inventory = load.inventory, .group = "postgres"}, vault, ignored))
    names.push_back(host.name);
  return names;
}

std::string script_for(const std::string& shell, const model::CommandLine& line) {
  if (shell == "bash") return report::bash_completion(line);
  return shell == "zsh" ? report::zsh_completion(line) : report::fish_completion(line);
}

struct CompletionOptions {
  std::string what;
  inventory::LoadOptions load;
};

model::ExitCode complete(const CLI::App& app, const CompletionOptions& options) {
  if (options.what != "nodes") {
    std::cout << script_for(options.what, command_line(app));
    return model::ExitCode::ok;
  }
  for (const auto& name : known_nodes(options.load)) std::cout << name << "\n";
  return model::ExitCode::ok;
}

}  // namespace

void add_completion(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand("completion", "Print a shell completion script");
  command->footer("example: source <(pgmahout completion bash)");
  const auto options = std::make_shared<CompletionOptions>();
  // The completion scripts call "nodes" to get the node names.
  command->add_option("shell", options->what, "bash, zsh or fish")
      ->required()
      ->check(CLI::IsMember({"bash", "zsh", "fish", "nodes"}));
  command->add_option("-i,--inventory", options->load.inventory, "Inventory of the nodes")
      ->group("");
  command
      ->add_option("--vault-password-file", options->load.vault_password_file,
                   "File with the vault's password")
      ->group("");
  command->callback(
      [options, &app, &action] { action = [options, &app] { return complete(app, *options); }; });
}

}  // namespace pgmahout::cli
