#pragma once

#include "controller/agent/drill/round.hpp"

namespace pgmahout::agent {

/// The options of a drill.
struct DrillOrder {
  model::DrillScenario scenario = model::DrillScenario::crash;
  int rounds = 1;
  ports::Duration hold{30000};  ///< how long a partition lasts
  DrillTimeouts patience;
};

/// Runs the rounds in sequence, each on a healthy cluster. Stops with an error at the first round
/// that cannot run or does not recover. The ledger's schema is created before each round and
/// dropped at the end, even after a stop request.
[[nodiscard]] model::DrillReport drill(const DrillContext& context, const DrillOrder& order);

}  // namespace pgmahout::agent
