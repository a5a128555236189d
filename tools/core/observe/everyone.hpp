#pragma once

#include <functional>

#include "model/cluster.hpp"
#include "model/node_state.hpp"
#include "ports/crew.hpp"
#include "ports/sql.hpp"

namespace pgmahout::observe {

/// The nodes to poll and how to reach each one.
struct Everyone {
  ports::Sql& sql;
  ports::Crew& crew;
  const model::Cluster& cluster;
  std::function<ports::SqlTarget(const model::Node&)> target_of;
  std::function<ports::Deadline(const model::Node&)> deadline_of;
};

/// Polls the servers of all nodes in parallel. A server that misses its deadline counts as silent.
[[nodiscard]] model::Observation ask_everyone(const Everyone& everyone);

/// Converts a server's answer into the state of its node.
[[nodiscard]] model::NodeState node_state(const model::Cluster& cluster, const model::Node& node,
                                          const model::Result<model::ServerState>& answer);

/// The name of the first node whose host is unreachable; empty if all hosts responded.
[[nodiscard]] std::string out_of_reach(const model::Observation& seen);

/// One line for the log.
[[nodiscard]] std::string to_string(const model::NodeState& node);

}  // namespace pgmahout::observe
