#pragma once

#include <string>
#include <vector>

#include "controller/model/change.hpp"
#include "decide/clone_decision.hpp"
#include "model/cluster.hpp"

namespace pgmahout::decide {

/// What a clone would do on a node, as the node reports.
struct CloneForecast {
  std::string node;
  model::Result<CloneDecision> decision;
};

/// Proposes to make the nodes standbys of `primary`, which is an error if the primary is unknown.
[[nodiscard]] model::Proposal propose_clone(const model::Cluster& cluster,
                                            const model::Result<std::string>& primary,
                                            const std::vector<CloneForecast>& forecasts,
                                            bool from_backups = false);

/// A node whose data are to be replaced often cannot say what it is. Beside a primary whose commits
/// the standbys confirm it is no rival, so its silence is taken out of the observation.
void excuse_replaced(const std::vector<std::string>& names, const model::Replication& replication,
                     model::Observation& seen);

}  // namespace pgmahout::decide
