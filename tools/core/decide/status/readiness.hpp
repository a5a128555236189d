#pragma once

#include <vector>

#include "decide/status/evidence.hpp"
#include "model/cluster_status.hpp"

namespace pgmahout::decide {

/// Whether a failover would work if the primary were lost now, and whether it would then come back.
[[nodiscard]] model::Readiness judge_readiness(const Evidence& evidence,
                                               const std::vector<model::Finding>& findings);

/// The findings that hinder either, as far as one node's own report shows them.
[[nodiscard]] std::vector<model::Finding> obstacles_seen_by(const model::Cluster& cluster,
                                                            const model::Node& node,
                                                            const model::NodeReport& report);

}  // namespace pgmahout::decide
