#pragma once

#include <functional>

#include "decide/failover_decision.hpp"
#include "model/node_report.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// Asked before a primary that still accepts writes is replaced. An error keeps that primary.
using MayReplace = std::function<model::Result<void>(const model::Node& primary)>;

/// Checks whether the lost node is the primary, makes sure that it writes no more, and promotes the
/// best standby. After an interruption any node can run it again.
/// Error kinds:
/// - refused: no standby was promoted;
/// - incomplete: a promotion was ordered and has not finished;
/// - failed.
[[nodiscard]] model::Result<void> failover(const Context& context, const decide::PgpoolCall& call,
                                           const MayReplace& may_replace = nullptr);

/// A failover that a person asks for.
struct ManualFailover {
  const model::Node& lost;          ///< the primary to replace
  const model::Node* to = nullptr;  ///< preferred among standbys with equal WAL
  bool allow_data_loss = false;     ///< also when it cannot be proven that nothing is lost
};

struct ManualFailoverOutcome {
  const model::Node* primary = nullptr;
  std::optional<model::ChangeNote> record;  ///< nothing: another node was primary already
};

/// Runs failover(), also during a pause.
[[nodiscard]] model::Result<ManualFailoverOutcome> failover_by_hand(const Context& context,
                                                                    const ManualFailover& request);

}  // namespace pgmahout::act
