#pragma once

#include <set>
#include <string>
#include <vector>

#include "controller/inventory/hosts.hpp"

namespace pgmahout::inventory {

/// A host with the final values of our settings and of Ansible's connection variables.
struct HostSettings {
  std::string name;
  settings::Place place;
  settings::Variables variables;
  std::set<std::string> broken;  ///< settings that could not be resolved; already reported
};

/// Replaces references and decrypts vault values. Failures are added to `diagnostics`.
[[nodiscard]] std::vector<HostSettings> resolve(const std::vector<HostVariables>& hosts,
                                                const Vault& vault, Diagnostics& diagnostics);

/// Stores each connection variable under the name that the settings table uses. Like Ansible, it
/// honours old and new names (ansible_ssh_port, ansible_port) and falls back to Ansible's own
/// settings (remote_user in ansible.cfg).
void normalize_connection_variables(settings::Variables& variables);

}  // namespace pgmahout::inventory
