#pragma once

#include <string>

#include "model/cluster_history.hpp"

namespace pgmahout::decide {

/// Merges the reports of all nodes into the cluster's timelines, oldest first and without
/// duplicates. Where nodes disagree, takes the current primary's version and adds a remark.
[[nodiscard]] model::ClusterHistory merge_history(const std::string& cluster,
                                                  const model::NodeHistories& histories);

}  // namespace pgmahout::decide
