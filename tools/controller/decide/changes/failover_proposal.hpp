#pragma once

#include <string>

#include "controller/model/change.hpp"
#include "model/cluster.hpp"
#include "model/node_report.hpp"

namespace pgmahout::decide {

/// A failover requested by the user.
struct FailoverRequest {
  const model::Cluster& cluster;
  const model::Reports& reports;
  std::string to;                ///< empty: the best standby
  bool allow_data_loss = false;  ///< also when it cannot be proven that nothing is lost
  bool allow_other_sorting = false;
};

/// Finds the lost primary and checks the preconditions: no node is primary, the lost one is known,
/// and enough standbys answer to prove that no acknowledged commit is lost.
[[nodiscard]] model::Proposal propose_failover(const FailoverRequest& request);

}  // namespace pgmahout::decide
