#include "controller/decide/backup/lost.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "decide/refuse.hpp"

namespace pgmahout::decide {

namespace {

// An upgrade leaves the backups of the other major version in the repository. If that one wrote
// last, it may have the newest data, and the inventory may name the wrong version.
bool is_superseded(const model::StoredCluster& cluster,
                   const std::vector<model::StoredCluster>& all, int major_version) {
  if (major_version == 0 || cluster.major_version == 0 || cluster.last_write == 0) return false;
  return cluster.major_version != major_version &&
         std::ranges::any_of(all, [&](const model::StoredCluster& other) {
           return other.major_version == major_version && other.last_write > cluster.last_write;
         });
}

}  // namespace

model::Result<std::string> choose_cluster(const std::vector<model::StoredCluster>& clusters,
                                          const std::string& wanted, const std::string& present,
                                          int major_version) {
  auto candidates = clusters;
  std::erase_if(candidates, [&](const model::StoredCluster& each) {
    const auto name = to_string(each.identifier);
    return wanted == kLastCluster ? name == present || each.is_empty : name != wanted;
  });
  std::erase_if(candidates, [all = candidates, major_version](const model::StoredCluster& each) {
    return is_superseded(each, all, major_version);
  });
  if (candidates.empty() && wanted != kLastCluster)
    return refuse("there are no backups of the cluster " + wanted,
                  "pgmahout backup clusters lists those that have some");
  if (candidates.empty())
    return refuse("there are no backups of an earlier cluster with data",
                  "are pgmahout_backup_target and the cluster's name those of before?");
  if (candidates.size() > 1)
    return refuse(
        fmt::format("the repository has {} clusters with data, and only you know which is meant",
                    candidates.size()),
        "name it with --of IDENTIFIER, as in: pgmahout restore --latest --of IDENTIFIER");
  const auto& chosen = candidates.front();
  if (major_version == 0 || chosen.major_version == 0 || chosen.major_version == major_version)
    return to_string(chosen.identifier);
  return refuse(fmt::format("the cluster {} had PostgreSQL {}, and these nodes have {}",
                            to_string(chosen.identifier), chosen.major_version, major_version),
                "restore it with --aside or --database, or on nodes with the same "
                "pgmahout_postgresql_version");
}

std::vector<NodeWal> worth_saving(std::vector<NodeWal> nodes) {
  if (nodes.empty()) return nodes;
  const auto reference = std::ranges::max(nodes, {}, [](const NodeWal& each) {
                           return std::pair(!each.is_fenced, each.end.position.timeline);
                         }).end;
  std::erase_if(nodes, [&](const NodeWal& each) {
    return each.end.cluster != reference.cluster ||
           each.end.position.timeline > reference.position.timeline;
  });
  std::ranges::stable_sort(nodes, std::ranges::greater{}, [](const NodeWal& each) {
    return std::pair(each.end.position.timeline, each.end.position.lsn);
  });
  return nodes;
}

}  // namespace pgmahout::decide
