#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "controller/inventory/diagnostics.hpp"
#include "controller/inventory/vault.hpp"

namespace pgmahout::inventory {

/// A host with its merged variables. References and vault values are still unresolved.
struct HostVariables {
  std::string name;
  settings::Place place;
  settings::Variables variables;
};

/// Which hosts are asked for, and which of their variables.
struct HostsQuery {
  std::filesystem::path inventory;
  std::string group = "all";
  std::size_t most = 10'000;  ///< more hosts are an error, before any variable is read
  std::vector<std::filesystem::path> more_inventories;  ///< later ones win
  std::filesystem::path playbook_directory;             ///< its group_vars and host_vars count too
  std::vector<std::string> extra_vars;  ///< as -e takes them; they win over everything
  bool settings_only = false;  ///< only pgmahout_*, ansible_* and the variables they refer to
};

/// The hosts of that group in the inventory's order. Errors are added to `diagnostics`.
[[nodiscard]] std::vector<HostVariables> read_hosts(const HostsQuery& query, const Vault& vault,
                                                    Diagnostics& diagnostics);

}  // namespace pgmahout::inventory
