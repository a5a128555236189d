#include "model/entrance.hpp"

namespace pgmahout::model {

bool entrance_moves(const Cluster& cluster) {
  return !cluster.vip.empty() || !cluster.entrance.hook.empty();
}

bool guards_move_entrance(const Cluster& cluster) {
  return entrance_moves(cluster) && cluster.proxy.wanted && !cluster.entrance.left_to_pgpool;
}

bool pgpool_moves_vip(const Cluster& cluster) {
  return !cluster.vip.empty() && !guards_move_entrance(cluster);
}

bool entrance_follows_leader(const Cluster& cluster) {
  return entrance_moves(cluster) &&
         (!guards_move_entrance(cluster) || cluster.entrance.follows_primary);
}

const std::string& entrance_address(const Cluster& cluster) {
  return cluster.vip.empty() ? cluster.entrance.address : cluster.vip;
}

std::vector<std::string> entrance_hosts(const Cluster& cluster) {
  if (entrance_moves(cluster) || !cluster.entrance.address.empty())
    return {entrance_address(cluster)};
  std::vector<std::string> hosts;
  hosts.reserve(cluster.nodes.size());
  for (const auto& node : cluster.nodes) hosts.push_back(node.address);
  return hosts;
}

const std::string& entrance_seen_from(const Cluster& cluster, const Node& node) {
  return cluster.vip.empty() ? node.address : cluster.vip;
}

}  // namespace pgmahout::model
