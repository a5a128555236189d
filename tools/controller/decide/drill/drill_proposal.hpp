#pragma once

#include "controller/model/change.hpp"
#include "model/cluster.hpp"
#include "model/drill_record.hpp"
#include "model/node_report.hpp"

namespace pgmahout::decide {

/// A requested drill.
struct DrillRequest {
  const model::Cluster& cluster;
  const model::Reports& reports;
  model::DrillScenario scenario = model::DrillScenario::crash;
  std::vector<std::string> steps;  ///< what will be done
};

/// Chooses the target node (`from`) and checks the preconditions: the status finds the cluster
/// healthy, it has at least three nodes, and a switchover is possible now.
[[nodiscard]] model::Proposal propose_drill(const DrillRequest& request);

/// The status findings worse than a note, one sentence each. Empty if the cluster is healthy.
[[nodiscard]] std::vector<std::string> complaints_of(const model::Cluster& cluster,
                                                     const model::Reports& reports);

}  // namespace pgmahout::decide
