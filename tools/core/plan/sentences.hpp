#pragma once

#include <string>
#include <vector>

#include "model/cluster.hpp"
#include "plan/plan.hpp"

namespace pgmahout::plan {

/// Describes the plan for the user, one sentence per stage.
[[nodiscard]] std::vector<std::string> sentences(const Plan& plan, const model::Cluster& cluster);

}  // namespace pgmahout::plan
