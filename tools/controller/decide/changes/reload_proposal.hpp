#pragma once

#include <string>
#include <vector>

#include "controller/model/change.hpp"
#include "model/cluster.hpp"
#include "model/node_report.hpp"

namespace pgmahout::decide {

/// Proposes to reload PostgreSQL and the cluster manager on the named nodes; none named: on all.
[[nodiscard]] model::Proposal propose_reload(const model::Cluster& cluster,
                                             const model::Reports& reports,
                                             const std::vector<std::string>& names);

}  // namespace pgmahout::decide
