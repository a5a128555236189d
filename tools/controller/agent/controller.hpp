#pragma once

#include <string>
#include <vector>

#include "controller/agent/reach.hpp"
#include "model/cluster.hpp"
#include "model/layout.hpp"
#include "ports/agent/client.hpp"

namespace pgmahout::agent {

/// The SSH target of a node for the controller, from Ansible's connection variables.
[[nodiscard]] ports::Target controller_target(const model::Cluster& cluster,
                                              const model::Node& node);

/// The command line that runs the agent for the controller: as the OS user postgres, by sudo.
[[nodiscard]] std::vector<std::string> controller_argv();

}  // namespace pgmahout::agent
