#pragma once

#include "act/context.hpp"
#include "act/failover/by_hand.hpp"
#include "act/guard/heal.hpp"
#include "act/guard/last_look.hpp"
#include "act/switchover.hpp"
#include "model/inspection.hpp"
#include "model/pgpool_view.hpp"
#include "ports/echo.hpp"

namespace pgmahout::act {

/// The cluster manager of this node, as common code uses it. Each stack fills one in.
struct Manager {
  using Done = model::Result<void>;

  /// The unit that runs the server asks this before it starts.
  Done (*pass_gate)(const Context&);
  /// The services pgmahout-guard and pgmahout-heal.
  Done (*watch)(const Context&, ports::Echo&, LastLook&);
  Done (*heal)(const Context&, const NewShell&);
  /// Whether there is a quorum, and which node leads it.
  model::Result<model::WatchdogView> (*leadership)(const Context&);
  /// Which nodes it takes for up, and which for the primary.
  model::Result<model::Beliefs> (*members)(const Context&);
  /// Replaces a primary that is well, by that node or by the best one. Runs on the leader.
  Done (*hand_over)(const Context&, const model::Node& from, const model::Node* to, const OnStep&);
  model::Result<ByHandOutcome> (*fail_over)(const Context&, const ByHand&);
  /// Returns when it uses that node again.
  Done (*attach)(const Context&, const model::Node&);
  /// Beside the node's own record of a pause.
  Done (*set_paused)(const Context&, bool);
  /// A restore is about to promote older data, while the manager is paused and all servers are
  /// down.
  Done (*forget_leaders)(const Context&);
  /// Has it read its files again.
  Done (*reload)(const Context&);
  /// Adds its own part to what verify asks of a node.
  void (*inspect)(const Context&, model::NodeInspection&);
};

[[nodiscard]] const Manager& pgpool_manager();
[[nodiscard]] const Manager& patroni_manager();

[[nodiscard]] inline const Manager& manager_of(const Context& context) {
  return context.cluster.stack == model::Stack::patroni ? patroni_manager() : pgpool_manager();
}

}  // namespace pgmahout::act
