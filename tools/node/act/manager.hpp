#pragma once

#include <algorithm>

#include "model/inspection.hpp"
#include "model/pgpool_view.hpp"
#include "model/stack.hpp"
#include "node/act/context.hpp"
#include "node/act/long_work.hpp"
#include "node/ports/echo.hpp"

namespace pgmahout::act {

class LastObservation;
struct ManualFailover;
struct ManualFailoverOutcome;

/// The interface of common code to this node's cluster manager. Each stack provides one.
struct Manager {
  using Done = model::Result<void>;

  /// The gate: called by the server's unit before it starts.
  Done (*pass_gate)(const Context&);
  /// The services pgmahout-guard and pgmahout-heal.
  Done (*watch)(const Context&, ports::Echo&, LastObservation&);
  Done (*heal)(const Context&, const NewShell&);
  /// Whether there is a quorum, and which node leads it.
  model::Result<model::WatchdogView> (*leadership)(const Context&);
  /// The manager's view of which nodes are up and which is primary.
  model::Result<model::BackendViews> (*members)(const Context&);
  /// Replaces a healthy primary with `to` (null: the best standby). Runs on the leader.
  Done (*hand_over)(const Context&, const model::Node& from, const model::Node* to, const OnStep&);
  model::Result<ManualFailoverOutcome> (*fail_over)(const Context&, const ManualFailover&);
  /// Returns once the manager uses that node again.
  Done (*attach)(const Context&, const model::Node&);
  /// Reports that the node's server is down, so that it is replaced without waiting for checks.
  Done (*detach)(const Context&, const model::Node&);
  /// Pauses or resumes the manager itself, in addition to the node's own pause record.
  Done (*set_paused)(const Context&, bool);
  /// Makes the commits of this primary wait for standbys, or stop waiting until some have caught
  /// up.
  Done (*wait_for_standbys)(const Context&, bool);
  /// Whether the manager's own store tells every failover that no standby has the last commits.
  bool (*counts_no_standby)(const Context&) = [](const Context& /*context*/) { return false; };
  /// Called before a restore promotes older data, while the manager is paused and all servers are
  /// down.
  Done (*forget_leaders)(const Context&);
  /// Makes the manager reload its configuration.
  Done (*reload)(const Context&);
  /// Restarts the primary's server as the primary, while the manager is paused.
  Done (*restart)(const Context&);
  /// Adds the manager's state to a node's inspection for verify.
  void (*inspect)(const Context&, model::NodeInspection&);
  /// Called on a primary that has just been stopped to be replaced. The manager there must not
  /// stand in the way.
  void (*step_aside)(const Context&) = [](const Context& /*context*/) {};
};

/// Starts the local server in the role of its data. A paused Patroni starts standbys only.
[[nodiscard]] inline Manager::Done start_while_paused(const Context& context) {
  auto done = start_server(context);
  if (done && !context.server.postmaster()) done = context.manager.restart(context);
  return done;
}

/// A Patroni that knows no primary would elect one as soon as its pause ends.
[[nodiscard]] inline bool manager_knows_primary(const Context& context) {
  const auto views = context.manager.members(context);
  return views &&
         std::ranges::any_of(*views, [](const auto& view) { return view.up && view.primary; });
}

[[nodiscard]] const Manager& pgpool_manager();
[[nodiscard]] const Manager& patroni_manager();

[[nodiscard]] inline const Manager& manager_of(const model::Cluster& cluster) {
  constexpr model::PerStack kManagers{pgpool_manager, patroni_manager};
  return kManagers.of(cluster.stack)();
}

}  // namespace pgmahout::act
