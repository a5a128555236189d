#pragma once

#include "agent/reach.hpp"
#include "model/cluster_history.hpp"
#include "ports/crew.hpp"

namespace pgmahout::agent {

/// Fetches the timeline and failover history from all nodes in parallel.
[[nodiscard]] model::NodeHistories ask_history(const Reach& reach, ports::Crew& crew,
                                               const model::Cluster& cluster,
                                               const ports::Deadline& deadline);

}  // namespace pgmahout::agent
