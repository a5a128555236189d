#pragma once

#include <vector>

#include "model/backup.hpp"
#include "model/error.hpp"

namespace pgmahout::decide {

/// Value of --of: the repository's only other cluster that has data.
inline constexpr const char* kLastCluster = "last";

/// The cluster that `wanted` means, a system identifier or kLastCluster. Kind refused: there is
/// none, there are several, or its data need another version of PostgreSQL. Version 0: any.
[[nodiscard]] model::Result<std::string> choose_cluster(
    const std::vector<model::StoredCluster>& clusters, const std::string& wanted,
    const std::string& present, int major_version);

/// The WAL on one node of a cluster without a primary.
struct NodeWal {
  std::string node;
  model::WalEnd end;
  bool is_fenced = false;
};

/// Those whose WAL is the cluster's, the most advanced first. A fenced node may have gone its own
/// way, so it counts only up to the highest timeline of the others.
[[nodiscard]] std::vector<NodeWal> worth_saving(std::vector<NodeWal> nodes);

}  // namespace pgmahout::decide
