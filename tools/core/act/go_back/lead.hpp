#pragma once

#include "act/context.hpp"
#include "act/switchover.hpp"

namespace pgmahout::act::go_back {

/// Leads the cluster with the data that prepare() has brought back to this node. All other nodes
/// are stopped first, and become standbys of this one afterwards, by their guards; what they have
/// and this node has not stays among the backups. `from` is primary until then; null: nobody is.
/// Kind incomplete: this node is primary, and something is left to do. Whatever fails before leaves
/// the cluster as it was. Kind refused: the data are of another `moment`, where that is named.
[[nodiscard]] model::Result<void> lead(const Context& context, const model::Node* from,
                                       const std::string& moment, const OnStep& on_step);

/// Resumes the failover that a lead() has paused before it was cut off.
void end_pauses(const Context& context, const model::Node& primary);

}  // namespace pgmahout::act::go_back
