#pragma once

#include <string>
#include <vector>

#include "controller/model/change.hpp"
#include "model/cluster.hpp"
#include "model/node_report.hpp"

namespace pgmahout::decide {

/// A restart of PostgreSQL requested by the user.
struct RestartRequest {
  const model::Cluster& cluster;
  const model::Reports& reports;
  std::vector<std::string> names;  ///< empty: on all of them
  bool in_place = false;           ///< the primary restarts as the primary
};

/// The order of a restart: first the nodes that are stopped or do not stream, then the other
/// standbys, one at a time. The primary comes last: a standby is promoted, and it starts as a
/// standby.
struct RestartOrder {
  std::vector<const model::Node*> standbys;
  const model::Node* primary = nullptr;    ///< null: it is not among them
  const model::Node* successor = nullptr;  ///< null also if the primary restarts in place

  bool operator==(const RestartOrder&) const = default;
};

/// The wanted servers that run and admit no login, the primary last. Nothing can be checked of
/// them, so a restart takes only these, each in the role that it has. A server that is starting
/// counts only if it is named.
[[nodiscard]] std::vector<const model::Node*> servers_to_revive(const RestartRequest& request);

/// The order for the nodes' current state.
[[nodiscard]] RestartOrder restart_order(const RestartRequest& request);

/// Checks the preconditions. A node that an earlier restart left stopped is no obstacle and is
/// started. Nor is a named standby that does not stream.
[[nodiscard]] model::Proposal propose_restart(const RestartRequest& request);

}  // namespace pgmahout::decide
