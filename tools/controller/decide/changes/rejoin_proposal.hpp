#pragma once

#include <string>

#include "controller/model/change.hpp"
#include "model/cluster.hpp"
#include "model/node_report.hpp"

namespace pgmahout::decide {

/// Proposes to make the node a standby of the current primary. The node itself reports the steps.
[[nodiscard]] model::Proposal propose_rejoin(const model::Cluster& cluster,
                                             const model::Reports& reports,
                                             const std::string& node);

}  // namespace pgmahout::decide
