#pragma once

#include <optional>

#include "decide/failover_decision.hpp"

namespace pgmahout::decide {

/// A cluster without a primary, as the leader of the watchdog sees it.
struct RetryQuestion {
  model::Observation seen;
  int self = -1;
};

/// The failover to try again. The lost node is the first of these that exists:
/// - the silent node that the standbys follow;
/// - the only silent node;
/// - the silent node that frozen standbys followed;
/// - this node, if its server is silent.
/// Nothing if a node accepts writes or no standby answers.
[[nodiscard]] std::optional<PgpoolCall> failover_to_retry(const RetryQuestion& question);

}  // namespace pgmahout::decide
