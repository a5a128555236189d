#pragma once

#include "controller/model/machine_plan.hpp"
#include "controller/model/proxmox_state.hpp"

namespace pgmahout::decide {

struct MachineSituation {
  const model::Cluster& cluster;
  const model::MachineWish& wish;
  const model::ProxmoxState& state;
  const model::AddressUses& addresses;  ///< of the wished nodes that have no VM
  /// The VMs whose resize has succeeded. After one that timed out, Proxmox goes on showing the old
  /// size.
  const std::set<int>& grown;
};

[[nodiscard]] bool is_wished(const model::MachineWish& wish, const std::string& node);

/// The remaining steps, derived from what exists. Only VMs with our mark get a step. Errors:
/// refused.
[[nodiscard]] model::Result<model::MachinePlan> plan_machines(const MachineSituation& situation);

}  // namespace pgmahout::decide
