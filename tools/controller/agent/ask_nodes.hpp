#pragma once

#include <nlohmann/json.hpp>

#include "model/expectation.hpp"
#include "model/inspection.hpp"
#include "ports/shell.hpp"

namespace pgmahout::agent {

/// The nodes to ask, and how. One thread per node uses the shell concurrently.
struct Questions {
  const model::Cluster& cluster;
  ports::Shell& shell;
  ports::Deadline deadline;
};

/// Fetches the facts of all machines in parallel.
[[nodiscard]] std::map<std::string, model::Result<model::Facts>> ask_facts(
    const Questions& questions);

/// Inspects all nodes in parallel, then writes a transaction through the virtual IP and checks
/// which nodes see it. A node that does not answer delays the result until the deadline at most,
/// and the other answers are kept.
[[nodiscard]] model::Inspection ask_nodes(const Questions& questions,
                                          const model::Expectation& expectation);

/// The inspect request for one node: the files it should have and the logins to try.
[[nodiscard]] nlohmann::json inspect_question(const model::Cluster& cluster,
                                              const model::Node& node,
                                              const model::NodeExpectation& expected);

}  // namespace pgmahout::agent
