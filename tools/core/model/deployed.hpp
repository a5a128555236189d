#pragma once

#include <map>
#include <string>
#include <vector>

#include "model/cluster.hpp"
#include "model/node_report.hpp"

namespace pgmahout::model {

/// The settings that commands need to check a cluster and connect to it, as text by name.
[[nodiscard]] std::map<std::string, std::string> deployed_settings(const Cluster& cluster);

/// Gives the cluster the values that the last run of site.yml left on the nodes. They differ after
/// a run with -e, or when the inventory has been edited since. A value stays as it is while the
/// nodes disagree on it. Returns a sentence for each value that was replaced.
[[nodiscard]] std::vector<std::string> take_deployed_settings(Cluster& cluster,
                                                              const Reports& reports);

}  // namespace pgmahout::model
