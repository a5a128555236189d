#pragma once

#include <string>

#include "controller/model/change.hpp"
#include "model/cluster.hpp"
#include "model/node_report.hpp"

namespace pgmahout::decide {

/// The node that stays primary when the named node, a second writer, is fenced. Null if the named
/// node does not accept writes, or no other writer may stay.
[[nodiscard]] const model::Node* primary_beside(const model::Cluster& cluster,
                                                const model::Reports& reports,
                                                const std::string& name);

/// Proposes to keep a node down until the user unfences it: a standby, or one of two writers, whose
/// own writes are then given up. The only primary needs a switchover first.
[[nodiscard]] model::Proposal propose_fence(const model::Cluster& cluster,
                                            const model::Reports& reports, const std::string& name);

/// Proposes to lift a fence that was set by hand. The user cannot lift other fences.
[[nodiscard]] model::Proposal propose_unfence(const model::Cluster& cluster,
                                              const model::Reports& reports,
                                              const std::string& name);

}  // namespace pgmahout::decide
