#pragma once

#include <string>
#include <vector>

#include "model/cluster.hpp"
#include "model/node_state.hpp"
#include "plan/failover_plan.hpp"

namespace pgmahout::plan {

/// Describes the plan for the user, one sentence per stage.
[[nodiscard]] std::vector<std::string> sentences(const Plan& plan, const model::Cluster& cluster);

/// The steps of a switchover with this cluster's stack, for the user to confirm.
[[nodiscard]] std::vector<std::string> switchover_steps(const model::Cluster& cluster,
                                                        const model::Observation& seen,
                                                        const model::Node& from,
                                                        const model::Node& to);

/// The same for a failover. `preferred` names a standby, or is empty.
[[nodiscard]] std::vector<std::string> failover_steps(const model::Cluster& cluster,
                                                      const model::Observation& seen,
                                                      const model::Node& lost,
                                                      const std::string& preferred);

}  // namespace pgmahout::plan
