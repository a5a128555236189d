#pragma once

#include <functional>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "model/cluster.hpp"
#include "model/error.hpp"
#include "ports/agent/client.hpp"
#include "ports/shell.hpp"

namespace pgmahout::agent {

/// The SSH target of a node for the controller, from Ansible's connection variables.
[[nodiscard]] ports::Target controller_target(const model::Cluster& cluster,
                                              const model::Node& node);

/// How a command reaches the nodes' agents: from the controller with Ansible's connection
/// variables, or from a node with the key of the OS user postgres.
struct Reach {
  ports::Shell& shell;
  std::function<ports::Target(const model::Node&)> target_of;
  std::vector<std::string> argv;        ///< the command line that runs the agent there
  bool with_second_repository = false;  ///< every request says so
};

/// The route from the controller. It runs the agent as the OS user postgres, by sudo.
[[nodiscard]] Reach from_controller(ports::Shell& shell, const model::Cluster& cluster);

/// The same route with a connect timeout of one second, so that an unreachable host does not delay
/// a query of all nodes. A host in the cluster's own network that takes longer counts as
/// unreachable.
[[nodiscard]] Reach impatient(const Reach& reach);

/// Asks the agent of one node.
[[nodiscard]] model::Result<nlohmann::json> call(const Reach& reach, const model::Node& node,
                                                 const nlohmann::json& request,
                                                 const ports::Deadline& deadline,
                                                 const OnProgress& on_progress = {});

/// The same for a copy, which outlives a break of the connection.
[[nodiscard]] model::Result<nlohmann::json> call_as_job(const Reach& reach, const model::Node& node,
                                                        const nlohmann::json& request,
                                                        const ports::Deadline& deadline,
                                                        const OnProgress& on_progress);

}  // namespace pgmahout::agent
