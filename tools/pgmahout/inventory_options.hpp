#pragma once

#include <string>
#include <vector>

#include "CLI/CLI.hpp"
#include "inventory/load.hpp"

namespace pgmahout::cli {

/// Adds Ansible's inventory options: -i, -e, --vault-password-file and --vault-id. Returns -i, so
/// that a command can make it required.
CLI::Option* add_inventory_options(
    CLI::App& command, inventory::LoadOptions& load,
    const std::string& help = "Inventory file or directory; repeatable");

/// These options as ansible-playbook arguments, except the first inventory and the password file.
[[nodiscard]] std::vector<std::string> ansible_arguments(const inventory::LoadOptions& load);

}  // namespace pgmahout::cli
