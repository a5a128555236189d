#pragma once

#include <vector>

#include "agent/drill/world.hpp"
#include "decide/drill/judge.hpp"
#include "model/drill.hpp"

namespace pgmahout::agent {

/// Reads the ledger rows of every node. A standby that lacks an acknowledged number gets a few
/// seconds to replay it. A node that does not answer is left out.
[[nodiscard]] decide::Audit audit(const DrillContext& world,
                                  const std::vector<model::LedgerEntry>& ledger);

}  // namespace pgmahout::agent
