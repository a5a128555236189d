#pragma once

#include "agent/drill/breaks.hpp"

namespace pgmahout::agent {

/// How long a round waits.
struct DrillTimeouts {
  ports::Duration heal{180000};  ///< from the fault until the cluster is healthy
};

/// Injects the fault once, while writing the ledger and watching every node, and waits for
/// recovery. The ledger's table must exist. The fault is always removed afterwards. Errors: the
/// fault could not be injected, or interrupted.
[[nodiscard]] model::Result<model::DrillRound> play_round(const DrillContext& world,
                                                          const Break& plan,
                                                          const DrillTimeouts& patience);

}  // namespace pgmahout::agent
