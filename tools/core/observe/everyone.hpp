#pragma once

#include <string>

#include "model/cluster.hpp"
#include "model/node_state.hpp"

namespace pgmahout::observe {

/// The name of the node with that address; empty if there is none.
[[nodiscard]] std::string name_at(const model::Cluster& cluster, const std::string& address);

/// Converts a server's answer into the state of its node.
[[nodiscard]] model::NodeState node_state(const model::Cluster& cluster, const model::Node& node,
                                          const model::Result<model::ServerState>& answer);

/// The name of the first node whose host is unreachable; empty if all hosts responded.
[[nodiscard]] std::string out_of_reach(const model::Observation& seen);

/// One line for the log.
[[nodiscard]] std::string to_string(const model::NodeState& node);

}  // namespace pgmahout::observe
