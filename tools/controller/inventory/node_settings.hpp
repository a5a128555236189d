#pragma once

#include <vector>

#include "controller/inventory/load.hpp"
#include "controller/inventory/resolve.hpp"

namespace pgmahout::inventory {

/// The settings of the cluster's nodes, in group order. If the facts contain the settings as
/// Ansible resolved them, these are used and the files only supply source positions. Otherwise the
/// files are read, and Ansible is asked if they need features that only Ansible has.
[[nodiscard]] std::vector<HostSettings> settings_of_nodes(const LoadOptions& options,
                                                          const settings::ValuePtr& facts,
                                                          Diagnostics& diagnostics);

/// The same from Ansible's answers among the facts alone, without opening a file of the inventory.
/// Empty if the facts have none.
[[nodiscard]] std::vector<HostSettings> settings_from_ansible(const settings::ValuePtr& facts,
                                                              Diagnostics& diagnostics);

}  // namespace pgmahout::inventory
