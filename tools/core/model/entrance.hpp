#pragma once

#include <string>
#include <vector>

#include "model/cluster.hpp"

// Clients find a node by a virtual IP, an address that the user's hook moves, an outside load
// balancer, or a list of the nodes. Every node's HAProxy leads them on to the primary.
namespace pgmahout::model {

/// Whether one node at a time holds the entrance.
[[nodiscard]] bool entrance_moves(const Cluster& cluster);

/// Whether the guards choose that node. Without HAProxy, Pgpool-II does.
[[nodiscard]] bool guards_move_entrance(const Cluster& cluster);
[[nodiscard]] bool pgpool_moves_vip(const Cluster& cluster);

/// Whether the cluster manager's leader is meant to hold it.
[[nodiscard]] bool entrance_follows_leader(const Cluster& cluster);

/// The clients' one address or name; empty: they list the nodes.
[[nodiscard]] const std::string& entrance_address(const Cluster& cluster);

/// That address, or else all nodes' addresses.
[[nodiscard]] std::vector<std::string> entrance_hosts(const Cluster& cluster);

/// Where that node's programs log in as a client would. Only a virtual IP is sure to be reachable
/// from the nodes.
[[nodiscard]] const std::string& entrance_seen_from(const Cluster& cluster, const Node& node);

/// The user's hook on a node, below Layout::etc.
inline constexpr const char* kEntryHookFile = "/entry_hook";

}  // namespace pgmahout::model
