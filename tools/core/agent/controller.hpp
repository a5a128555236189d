#pragma once

#include <string>
#include <vector>

#include "agent/reach.hpp"
#include "model/cluster.hpp"
#include "model/layout.hpp"
#include "model/node_state.hpp"
#include "ports/agent/client.hpp"

namespace pgmahout::agent {

/// The SSH target of a node for the controller, from Ansible's connection variables.
[[nodiscard]] ports::Target controller_target(const model::Cluster& cluster,
                                              const model::Node& node);

/// The command line that runs the agent for the controller: as the OS user postgres, by sudo.
[[nodiscard]] std::vector<std::string> controller_argv();

/// Asks all agents in parallel for their server's state. If PostgreSQL is stopped on a node,
/// neither `server` nor `silence` is set.
[[nodiscard]] model::Observation observe_all(const Reach& reach, const model::Cluster& cluster,
                                             const ports::Deadline& deadline);

/// The server's state in the agent's answer; empty if the server is not running.
[[nodiscard]] model::Result<std::optional<model::ServerState>> server_from_json(
    const nlohmann::json& json);

}  // namespace pgmahout::agent
