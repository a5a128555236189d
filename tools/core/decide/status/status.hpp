#pragma once

#include <cstdint>

#include "model/cluster.hpp"
#include "model/cluster_status.hpp"
#include "model/node_report.hpp"

namespace pgmahout::decide {

/// Thresholds above which the status reports a finding.
struct StatusLimits {
  std::int64_t lag_bytes = std::int64_t{16} << 20U;  ///< a segment of WAL
};

/// The state of the cluster and its findings. `reports` is indexed by node id.
[[nodiscard]] model::ClusterStatus judge_status(const model::Cluster& cluster,
                                                const model::Reports& reports,
                                                const StatusLimits& limits = {});

}  // namespace pgmahout::decide
