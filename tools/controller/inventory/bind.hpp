#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "controller/inventory/diagnostics.hpp"
#include "controller/inventory/resolve.hpp"
#include "model/cluster.hpp"
#include "settings/settings.hpp"

namespace pgmahout::inventory {

/// The cluster built from the settings table, with the source position of each setting.
struct BoundCluster {
  model::Cluster cluster;
  settings::Policy policy;
  /// By (key, node name); the name is empty for cluster-wide settings.
  std::map<std::pair<std::string, std::string>, settings::Place> places;
  /// Positions of server parameters, by (key of the mapping, parameter).
  std::map<std::pair<std::string, std::string>, settings::Place> parameters;
  /// Where each host is first named, by name.
  std::map<std::string, settings::Place> hosts;
  std::set<std::string> broken;  ///< keys whose value could not be used
};

/// Applies the settings table to the hosts' values. Unknown keys, invalid or missing values, and
/// cluster-wide settings that differ between nodes become errors.
[[nodiscard]] BoundCluster bind(const std::vector<HostSettings>& hosts,
                                const model::FoundHosts& found, Diagnostics& diagnostics);

}  // namespace pgmahout::inventory
