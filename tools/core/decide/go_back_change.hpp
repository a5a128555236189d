#pragma once

#include <cstdint>
#include <string>

#include "model/change.hpp"
#include "model/cluster.hpp"
#include "model/node_report.hpp"

namespace pgmahout::decide {

/// The whole cluster is to go back to that moment, by the data of one node: of the one that is
/// named, or that has begun to before, or of a standby that is not missed. `from` of the proposal
/// is the primary that gives its place up, `to` that node.
[[nodiscard]] model::Proposal propose_to_go_back(const model::Cluster& cluster,
                                                 const model::Reports& reports,
                                                 const std::string& moment,
                                                 const std::string& named);

/// The steps of such a restore, in their order.
enum class GoingBackStage : std::uint8_t {
  prepare,  ///< one node gets the data
  lead,     ///< the others are stopped, and it is promoted
  tidy_up,  ///< the journal gets its line, and failover is resumed
};

/// The step at which a restore to that moment begins, after one that was cut off.
[[nodiscard]] GoingBackStage left_to_do(const model::Cluster& cluster,
                                        const model::Reports& reports, const std::string& moment);

/// That node is to be a standby of the primary again.
[[nodiscard]] model::Proposal propose_to_stay(const model::Cluster& cluster,
                                              const model::Reports& reports);

/// The node that has begun to go back, or null.
[[nodiscard]] const model::Node* who_goes_back(const model::Cluster& cluster,
                                               const model::Reports& reports);

}  // namespace pgmahout::decide
