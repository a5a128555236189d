#include "decide/backup/backup_node.hpp"

#include <algorithm>

#include "decide/present_primary.hpp"

namespace pgmahout::decide {

model::Result<BackupPair> choose_for_backup(const model::Observation& seen,
                                            const model::Replication& replication) {
  const auto primary = std::ranges::find_if(
      seen.nodes, [](const model::NodeState& node) { return node.accepts_writes(); });
  // Naming the primary makes sole_primary() accept it while another node is silent, so that backups
  // continue.
  const auto agreed =
      sole_primary(seen, replication, primary == seen.nodes.end() ? "" : primary->name);
  if (!agreed) return std::unexpected(agreed.error());
  const model::NodeState* maker = &*primary;
  for (const model::NodeState& node : seen.nodes)
    if (node.is_standby() && !node.is_witness() && !node.is_delayed && node.server->receiving &&
        node.server->system_identifier == primary->server->system_identifier)
      maker = &node;  // nodes are sorted by id
  return BackupPair{.maker = maker->name, .primary = primary->name};
}

model::Result<BackupPair> choose_maker(const model::Observation& seen,
                                       const model::Cluster& cluster) {
  auto pair = choose_for_backup(seen, cluster.replication);
  if (pair && cluster.repository_node() != nullptr) pair->maker = cluster.backup.node;
  return pair;
}

}  // namespace pgmahout::decide
