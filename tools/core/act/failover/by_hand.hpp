#pragma once

#include "act/context.hpp"
#include "model/node_report.hpp"

namespace pgmahout::act {

/// A failover that a person asks for.
struct ByHand {
  const model::Node& lost;          ///< the primary to replace
  const model::Node* to = nullptr;  ///< preferred among standbys with equal WAL
  bool allow_data_loss = false;     ///< also when it cannot be proven that nothing is lost
};

struct ByHandOutcome {
  const model::Node* primary = nullptr;
  std::optional<model::ChangeNote> certificate;  ///< nothing: another node was primary already
};

/// Runs failover(), also during a pause. Then detaches the lost node if this node's Pgpool-II still
/// uses it.
[[nodiscard]] model::Result<ByHandOutcome> failover_by_hand(const Context& context,
                                                            const ByHand& wish);

}  // namespace pgmahout::act
