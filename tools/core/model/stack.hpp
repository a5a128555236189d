#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/cluster.hpp"

namespace pgmahout::model {

/// The stack that a row of a table belongs to; nothing: all of them.
using OnlyFor = std::optional<Stack>;

[[nodiscard]] inline bool applies(OnlyFor only, const Cluster& cluster) {
  return !only || *only == cluster.stack;
}

/// A port that the manager opens on a node.
struct ManagerPort {
  std::string_view setting;
  std::uint16_t number = 0;
  std::string_view program;
  std::string_view protocol = "tcp";
};

/// What common code has to know of a cluster's manager.
struct StackTraits {
  std::string manager;       ///< its name in messages
  std::string arbiter;       ///< what makes a node the leader, as a column of the status
  std::string vip_service;   ///< the unit that moves the virtual IP
  std::string failover_log;  ///< the unit whose journal explains a failover
  std::vector<ManagerPort> ports;
  std::uint16_t client_port = 0;  ///< where applications write, on the virtual IP
  std::uint16_t login_port = 0;   ///< where a node reaches the primary there, as any role
  std::span<const Node> arbiters;
  /// It starts PostgreSQL itself, chooses the synchronous standbys and keeps slots on all nodes.
  bool runs_server = false;
};

[[nodiscard]] StackTraits traits_of(const Cluster& cluster);

}  // namespace pgmahout::model
