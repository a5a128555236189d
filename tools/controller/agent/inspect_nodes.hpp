#pragma once

#include "controller/agent/reach.hpp"
#include "model/expectation.hpp"
#include "model/inspection.hpp"
#include "ports/task_runner.hpp"

namespace pgmahout::agent {

/// Inspects all nodes in parallel, then writes a transaction through the virtual IP and checks
/// which nodes see it. A node that does not answer delays the result until the deadline at most,
/// and the other answers are kept.
[[nodiscard]] model::Inspection inspect_nodes(const Reach& reach, ports::TaskRunner& runner,
                                              const model::Cluster& cluster,
                                              const model::Expectation& expectation,
                                              const ports::Deadline& deadline);

}  // namespace pgmahout::agent
