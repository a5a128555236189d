#pragma once

#include "model/cluster.hpp"
#include "node/model/metric_values.hpp"

namespace pgmahout::decide {

/// Whether a standby could replace this primary now, and what would be lost, by the rules of a
/// failover. It uses the primary's own list of standbys.
[[nodiscard]] model::FailoverNow failover_now(const model::Cluster& cluster,
                                              const model::ServerReport& primary);

}  // namespace pgmahout::decide
