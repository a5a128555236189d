#pragma once

#include "agent/reach.hpp"
#include "model/node_report.hpp"
#include "ports/crew.hpp"

namespace pgmahout::agent {

/// Fetches the status of all nodes in parallel. An unreachable host costs one second, and a slow
/// one the deadline at most. The other answers are kept.
[[nodiscard]] model::Reports ask_status(const Reach& reach, ports::Crew& crew,
                                        const model::Cluster& cluster,
                                        const ports::Deadline& deadline);

}  // namespace pgmahout::agent
