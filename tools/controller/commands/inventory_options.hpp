#pragma once

#include <CLI/CLI.hpp>
#include <expected>
#include <string>
#include <vector>

#include "controller/inventory/ask.hpp"
#include "controller/inventory/load.hpp"
#include "ports/shell.hpp"

namespace pgmahout::cli {

/// Runs `ansible` to resolve the settings of the hosts in the group postgres. It connects to no
/// host. The result is read from a pipe and never logged.
[[nodiscard]] model::Result<std::vector<std::string>> ask_ansible(
    ports::Shell& shell, const inventory::AnsibleQuestion& question,
    const ports::Deadline& deadline);

/// Adds Ansible's inventory options: -i, -e, --vault-password-file and --vault-id. Returns -i, so
/// that a command can make it required.
CLI::Option* add_inventory_options(
    CLI::App& command, inventory::LoadOptions& load,
    const std::string& help = "Inventory file or directory; repeatable");

/// These options as ansible-playbook arguments, except the first inventory and the password file.
[[nodiscard]] std::vector<std::string> ansible_arguments(const inventory::LoadOptions& load);

/// Loads an inventory in order to connect to its hosts, and adds the local ssh configuration for
/// each, such as a jump host. Errors: those of inventory::load, and options that ssh rejects.
[[nodiscard]] std::expected<inventory::Loaded, model::Errors> load_reachable(
    inventory::LoadOptions options);

/// Asks the hosts for their system and their running cluster, and skips those that do not answer.
[[nodiscard]] model::FoundHosts ask_hosts(const model::Cluster& cluster, ports::Shell& shell,
                                          std::stop_token stop = {});

/// load_reachable(), with the defaults that depend on the hosts. They stay guesses if none answers.
[[nodiscard]] std::expected<inventory::Loaded, model::Errors> load_with_hosts(
    inventory::LoadOptions options, ports::Shell& shell, std::stop_token stop = {});

}  // namespace pgmahout::cli
