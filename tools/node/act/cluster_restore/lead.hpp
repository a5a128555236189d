#pragma once

#include "node/act/context.hpp"
#include "node/act/switchover.hpp"

namespace pgmahout::act::cluster_restore {

/// Makes this node primary with the data that prepare() restored. All other nodes are stopped
/// first, and their guards make them standbys afterwards. Their last WAL goes to the backups.
/// `from` is the current primary; null: there is none.
///
/// Kind incomplete: this node is primary, but some steps remain. An earlier failure leaves the
/// cluster as it was. Kind refused: `moment` is given and differs from that of the prepared data.
[[nodiscard]] model::Result<void> lead(const Context& context, const model::Node* from,
                                       const std::string& moment, const OnStep& on_step);

/// Resumes automatic failover where an interrupted lead() left it paused.
void end_pauses(const Context& context, const model::Node& primary);

}  // namespace pgmahout::act::cluster_restore
