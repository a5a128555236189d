#pragma once

#include <functional>
#include <optional>
#include <string>

#include "act/context.hpp"
#include "decide/backup/choice.hpp"
#include "decide/backup/given_up.hpp"
#include "model/node_report.hpp"
#include "ports/backups.hpp"

// The whole cluster goes back to an earlier moment: one node prepares the data while the others
// serve, then it takes the lead, and the others follow it.
namespace pgmahout::act::go_back {

/// Where to.
struct Order {
  model::SystemIdentifier cluster;          ///< whose backups
  const model::Node* primary = nullptr;     ///< its last WAL is waited for; null: none is to come
  std::optional<model::Timeline> timeline;  ///< to go along; none: the newest way
  model::RestoreTarget target;
  std::string moment;  ///< the same for people
  std::function<void(const std::string& step)> on_step = [](const std::string&) {};
  std::function<void(int percent)> on_progress = [](int) {};
};

/// Where prepare() would begin; nothing is changed. Kind refused: the backups do not reach that
/// moment, or could not bring the primary's present data back afterwards.
[[nodiscard]] model::Result<decide::RestoreSource> plan(const Context& context,
                                                        ports::Backups& backups,
                                                        const Order& order);

/// Stops this node, keeps it down, and replaces its data by those of that moment; they are tried by
/// a server of their own. Returns the time of the last commit in them, as that server says it.
/// After a failure it is ordered again, or ended by give_up().
[[nodiscard]] model::Result<std::string> prepare(const Context& context, ports::Backups& backups,
                                                 const Order& order);

/// Ends what prepare() began: this node becomes a standby of that primary again, by a copy.
[[nodiscard]] model::Result<void> give_up(const Context& context, const model::Node& primary);

/// The data that prepare() has brought here, or is bringing; nothing: they are the cluster's.
[[nodiscard]] std::optional<model::GoingBack> prepared(const Context& context);

/// Writes what prepared() reads.
[[nodiscard]] model::Result<void> note_prepared(const Context& context,
                                                const model::GoingBack& state);

/// Nothing is prepared here any more.
[[nodiscard]] model::Result<void> forget_prepared(const Context& context);

/// Enters these ways in the history of the prepared data. It comes to the backups with the next
/// timeline, so they are known also after all nodes are lost.
[[nodiscard]] model::Result<void> note_given_up(const Context& context,
                                                const std::vector<decide::GivenUp>& ways);

}  // namespace pgmahout::act::go_back
