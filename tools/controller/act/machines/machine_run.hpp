#pragma once

#include <filesystem>
#include <functional>
#include <vector>

#include "controller/model/machine_plan.hpp"
#include "model/cluster.hpp"
#include "ports/shell.hpp"

namespace pgmahout::act {

struct MachineOrder {
  const model::Cluster& cluster;
  model::MachineWish wish;
  std::vector<ports::Target> targets;  ///< Ansible's logins, in the order of the nodes
  std::filesystem::path state;         ///< the inventory's state directory
  bool dry_run = false;
  /// Is asked once, before the first change, if there is any.
  std::function<model::Result<void>(const model::MachinePlan&)> confirm;
  std::function<void(const std::string&)> on_step;
};

/// Makes or destroys the VMs. Proxmox is read again before each step, so a lost answer or an
/// interrupted run needs no record of ours.
[[nodiscard]] model::MachinesOutcome run_machines(const MachineOrder& order,
                                                  const ports::Deadline& deadline);

}  // namespace pgmahout::act
