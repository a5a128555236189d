#pragma once

#include <string>

#include "controller/model/change.hpp"
#include "decide/status/evidence.hpp"
#include "decide/status/status.hpp"
#include "model/node_report.hpp"

namespace pgmahout::decide {

/// A switchover requested by the user.
struct SwitchoverRequest {
  const model::Cluster& cluster;
  const model::Reports& reports;
  std::string to;  ///< empty: the best standby
  StatusLimits limits;
  /// The proposal that the user confirmed earlier, to be checked again; null if there was none.
  const model::Proposal* agreed = nullptr;
  bool allow_other_sorting = false;
};

/// Chooses the new primary and checks the preconditions. A switchover needs a healthy cluster: the
/// primary shuts down cleanly, so nothing is lost, and returns as a standby without a rewind. An
/// unhealthy cluster needs a failover.
[[nodiscard]] model::Proposal propose_switchover(const SwitchoverRequest& request);

/// The standby to promote if the user names none, or null. Among those that stream it prefers one
/// that confirms commits, then the smallest lag, then the lowest id.
[[nodiscard]] const model::Node* best_candidate(const Evidence& evidence);

}  // namespace pgmahout::decide
