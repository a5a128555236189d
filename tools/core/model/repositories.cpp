#include "model/repositories.hpp"

#include <utility>

namespace pgmahout::model {

namespace {

Cluster with_repositories_swapped(Cluster cluster) {
  auto& one = cluster.backup;
  auto& other = cluster.second_repository;
  std::swap(one.target, other.target);
  std::swap(one.region, other.region);
  std::swap(one.authorities, other.authorities);
  std::swap(one.key, other.key);
  std::swap(one.secret, other.secret);
  std::swap(one.keep_days, other.keep_days);
  one.is_second = !one.is_second;
  return cluster;
}

}  // namespace

Cluster with_second_repository(Cluster cluster) {
  return cluster.backup.is_second ? cluster : with_repositories_swapped(std::move(cluster));
}

std::vector<Cluster> by_repository(const Cluster& cluster) {
  auto all = by_other_repository(cluster);
  if (cluster.backup.wanted()) all.insert(all.begin(), cluster);
  return all;
}

std::vector<Cluster> by_other_repository(const Cluster& cluster) {
  if (cluster.second_repository.target.empty()) return {};
  return {with_repositories_swapped(cluster)};
}

bool share_a_repository(const Cluster& one, const Cluster& other) {
  const auto is_others = [&](const std::string& target) {
    return !target.empty() &&
           (target == other.backup.target || target == other.second_repository.target);
  };
  return one.name == other.name && one.backup.node.empty() &&
         (is_others(one.backup.target) || is_others(one.second_repository.target));
}

}  // namespace pgmahout::model
