#pragma once

#include "controller/model/change.hpp"
#include "model/cluster.hpp"
#include "model/node_report.hpp"

namespace pgmahout::decide {

/// Proposes to pause or resume automatic failover.
[[nodiscard]] model::Proposal propose_pause(const model::Cluster& cluster,
                                            const model::Reports& reports, bool pause);

}  // namespace pgmahout::decide
