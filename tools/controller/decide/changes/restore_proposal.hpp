#pragma once

#include <cstdint>
#include <string>

#include "controller/model/change.hpp"
#include "decide/status/evidence.hpp"
#include "model/cluster.hpp"
#include "model/node_report.hpp"

namespace pgmahout::decide {

/// Proposes to restore the whole cluster to `moment` on one node: the named one, else the one that
/// has started a restore, else a standby that can be spared. The proposal's `from` is the current
/// primary, `to` that node.
[[nodiscard]] model::Proposal propose_restore(const model::Cluster& cluster,
                                              const model::Reports& reports,
                                              const std::string& moment, const std::string& named);

/// The steps of such a restore, in their order.
enum class RestoreStage : std::uint8_t {
  prepare,  ///< one node gets the data
  lead,     ///< the others are stopped, and it is promoted
  tidy_up,  ///< the journal gets its line, and failover is resumed
};

/// The step at which a restore to `moment` starts, which is a later one after an interrupted
/// restore.
[[nodiscard]] RestoreStage remaining_stage(const model::Cluster& cluster,
                                           const model::Reports& reports,
                                           const std::string& moment);

/// For --undo, whose target is `moment`: an unfinished restore has no record yet that could be
/// undone.
[[nodiscard]] model::Precondition nothing_else_to_undo(const model::Cluster& cluster,
                                                       const model::Reports& reports,
                                                       const std::string& moment);

/// The data that a restore or a copy replaces.
struct PresentData {
  bool is_empty = false;
  bool is_copy = false;
  std::string no_undo;       ///< why the backups could not bring them back; empty: they could
  bool may_be_lost = false;  ///< --allow-data-loss
};

/// Adds the precondition that protects those data, and says in the steps what becomes of them.
void judge_present_data(const PresentData& present, model::Proposal& proposal);

/// Proposes to cancel a restore: its node becomes a standby of the primary again.
[[nodiscard]] model::Proposal propose_restore_cancel(const model::Cluster& cluster,
                                                     const model::Reports& reports);

}  // namespace pgmahout::decide
