#pragma once

#include <functional>
#include <optional>
#include <string>

#include "decide/backup/abandoned_timelines.hpp"
#include "decide/backup/choice.hpp"
#include "model/node_report.hpp"
#include "node/act/cluster_restore/restore_plan.hpp"
#include "node/act/context.hpp"
#include "node/ports/backups.hpp"

// Point-in-time restore of the whole cluster: one node prepares the data while the others serve
// clients. Then it becomes primary, and the others follow it.
namespace pgmahout::act::cluster_restore {

/// Stops this node, keeps it down, restores the target over its data, and tests them with a private
/// server. Returns the time of the last commit from that server's log. After a failure, call it
/// again or call give_up(). `backups` are read; `own` get this cluster's last WAL.
[[nodiscard]] model::Result<std::string> prepare(const Context& context, ports::Backups& backups,
                                                 ports::Backups& own, const Order& order);

/// Cancels prepare(): clones that primary, so that this node is its standby again.
[[nodiscard]] model::Result<void> give_up(const Context& context, const model::Node& primary);

/// The restore that prepare() has finished or begun here. Empty if the data are the cluster's.
[[nodiscard]] std::optional<model::PendingRestore> prepared(const Context& context);

/// Writes the record that prepared() reads.
[[nodiscard]] model::Result<void> note_prepared(const Context& context,
                                                const model::PendingRestore& state);

/// Removes that record and the private server's files.
[[nodiscard]] model::Result<void> forget_prepared(const Context& context);

/// Adds these abandoned timelines to the history file of the prepared data. The next timeline
/// carries them into the backups, so they survive the loss of all nodes.
[[nodiscard]] model::Result<void> note_given_up(
    const Context& context, const std::vector<decide::AbandonedTimeline>& links);

}  // namespace pgmahout::act::cluster_restore
