#pragma once

#include <map>
#include <string>

#include "controller/model/proxmox_state.hpp"
#include "model/error.hpp"

namespace pgmahout::decide {

/// The Proxmox node of each of our nodes.
using Placement = std::map<std::string, std::string>;

/// The Proxmox node for a new VM: of those that can run it, the one with the fewest of the cluster,
/// then with the most free memory. Errors: refused, with the reason of each.
[[nodiscard]] model::Result<std::string> choose_host(const model::Cluster& cluster,
                                                     const model::ProxmoxState& state,
                                                     const model::Node& node,
                                                     const Placement& placed);

/// A sentence if the loss of one Proxmox node would leave no majority; otherwise empty.
[[nodiscard]] std::string crowded_host(const model::Cluster& cluster, const Placement& placed);

}  // namespace pgmahout::decide
