#pragma once

#include <functional>
#include <map>

#include "decide/backup/choice.hpp"
#include "node/act/context.hpp"
#include "node/ports/backups.hpp"

namespace pgmahout::act::cluster_restore {

/// The parameters of a restore of the whole cluster.
struct Order {
  model::SystemIdentifier cluster;          ///< the cluster whose backups are used
  const model::Node* primary = nullptr;     ///< null: none runs
  std::optional<model::Timeline> timeline;  ///< timeline to follow; none: the present one
  model::RestoreTarget target;
  std::string moment;  ///< the target, for messages
  /// The data that are given up. With a primary their WAL has no end yet. None: unknown.
  std::optional<model::WalEnd> replaced;
  bool may_lose = false;                           ///< they need not be in the backups
  bool is_copy = false;                            ///< the restored data become a new cluster
  std::map<std::string, model::Secret> verifiers;  ///< today's passwords of the inventory's users
  std::function<void(const std::string& step)> on_step = [](const std::string&) {};

  /// Whether the cluster returns to its own past.
  [[nodiscard]] bool is_own() const { return !is_copy && replaced && replaced->cluster == cluster; }
  /// Whether the backups have all WAL that there ever was of the restored cluster.
  [[nodiscard]] bool has_all_wal() const { return is_own() && !may_lose; }
};

// None of these functions changes a node.

/// The source of the restore. Kind refused: the backups do not cover the target.
[[nodiscard]] model::Result<decide::RestoreSource> plan(const Context& context,
                                                        ports::Backups& backups,
                                                        const Order& order);

/// Why the backups could not bring the replaced data back; empty if they could.
[[nodiscard]] std::string obstacle_to_undo(const Context& context, ports::Backups& own,
                                           const Order& order);

/// The position of the last restore point of that name since the source's backup, for a mark that
/// no node has a record of. It reads the WAL of this node's own cluster. Kind refused: there is
/// none.
[[nodiscard]] model::Result<model::Lsn> find_mark(const Context& context, ports::Backups& own,
                                                  const Order& order,
                                                  const decide::RestoreSource& source);

}  // namespace pgmahout::act::cluster_restore
