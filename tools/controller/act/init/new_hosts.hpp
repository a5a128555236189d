#pragma once

#include <string>
#include <vector>

#include "controller/model/new_inventory.hpp"
#include "controller/ports/host_probe.hpp"
#include "ports/task_runner.hpp"

namespace pgmahout::act {

/// How the hosts of an inventory that does not exist yet are reached.
struct NewHosts {
  std::string user;
  ports::Shell& shell;
  const ports::Deadline& deadline;
};

/// The host as the user's own ssh would reach it.
[[nodiscard]] model::Result<ports::Target> target_of(const model::NewNode& node,
                                                     const NewHosts& hosts);

/// The id of the system that the hosts run, model::kMixedSystems if they differ, or empty if none
/// tells. A fresh host needs no login for that.
[[nodiscard]] std::string ask_for_system(const std::vector<model::NewNode>& nodes,
                                         const NewHosts& hosts, ports::HostProbe& probe,
                                         ports::TaskRunner& runner);

}  // namespace pgmahout::act
