#pragma once

#include <vector>

#include "controller/agent/drill/breaks.hpp"
#include "controller/agent/drill/drill_context.hpp"
#include "controller/decide/drill/judge.hpp"
#include "model/drill_record.hpp"

namespace pgmahout::agent {

/// Reads the ledger rows of every node. A standby that lacks an acknowledged number gets a few
/// seconds to replay it. A node that does not answer is left out.
[[nodiscard]] decide::Audit audit(const DrillContext& context,
                                  const std::vector<model::LedgerEntry>& ledger);

/// How long a round waits.
struct DrillTimeouts {
  ports::Duration heal{180000};  ///< from the fault until the cluster is healthy
};

/// Injects the fault once, while writing the ledger and watching every node, and waits for
/// recovery. The ledger's table must exist. The fault is always removed afterwards. Errors: the
/// fault could not be injected, or interrupted.
[[nodiscard]] model::Result<model::DrillRound> play_round(const DrillContext& context,
                                                          const Break& plan,
                                                          const DrillTimeouts& patience);

}  // namespace pgmahout::agent
