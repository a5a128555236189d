#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "controller/inventory/document.hpp"
#include "controller/inventory/groups.hpp"
#include "controller/inventory/vault.hpp"

namespace pgmahout::inventory {

/// Where to look for group_vars and host_vars.
struct VariablePlaces {
  std::vector<std::filesystem::path> inventories;  ///< beside these files, or in these directories
  std::filesystem::path playbook_directory;        ///< here, too; empty: nowhere else
};

/// Merges a host's variables with Ansible's precedence, from lowest to highest:
/// - inventory variables of all, then of the host's groups
/// - group_vars/all, then group_vars of the host's groups
/// - inventory variables of the host, then its host_vars
/// - extra variables (-e)
/// A mapping replaces another mapping as a whole.
class VariableReader {
 public:
  VariableReader(const VariablePlaces& places, const Vault& vault);

  /// All variables of one host. Each file's errors and warnings are reported once.
  [[nodiscard]] settings::Variables variables_of(const Groups& groups, std::size_t host,
                                                 const settings::Variables& extra,
                                                 Diagnostics& diagnostics);
  /// Only pgmahout_*, ansible_* and the variables they refer to: a host may have tens of thousands.
  [[nodiscard]] settings::Variables settings_of(const Groups& groups, std::size_t host,
                                                const settings::Variables& extra,
                                                Diagnostics& diagnostics);

 private:
  using Layers = std::vector<const settings::Variables*>;  // later ones win

  [[nodiscard]] Layers layers_of(const Groups& groups, std::size_t host,
                                 const settings::Variables& extra, Diagnostics& diagnostics);
  void add_files(const std::string& folder, const std::string& name, Layers& layers,
                 Diagnostics& diagnostics);
  [[nodiscard]] const settings::Variables* read(const std::filesystem::path& folder,
                                                const std::string& name, Diagnostics& diagnostics);

  std::vector<std::filesystem::path> folders_;  // the playbook's own is the last
  const Vault* vault_;
  std::map<std::pair<std::filesystem::path, std::string>, settings::Variables> known_;
};

}  // namespace pgmahout::inventory
