#pragma once

#include "controller/agent/reach.hpp"
#include "controller/decide/backup/lost.hpp"
#include "model/node_report.hpp"

namespace pgmahout::agent {

/// The newest WAL of a cluster without a primary.
struct SavedWal {
  std::optional<decide::NodeWal> newest;  ///< none: no node has told
  std::string failure;                    ///< why it may not be in the backups; empty: it is
};

/// Has the nodes push what the backups lack of their WAL, the most advanced first. It only adds to
/// the repository, as the archiver would have.
[[nodiscard]] SavedWal save_last_wal(const Reach& reach, const model::Cluster& cluster,
                                     const model::Reports& reports,
                                     const ports::Deadline& deadline);

/// The clusters with backups in the repository that `request` names, or else in the cluster's own.
/// The first node that answers is asked.
[[nodiscard]] model::Result<std::vector<model::StoredCluster>> ask_clusters(
    const Reach& reach, const model::Cluster& cluster, nlohmann::json request,
    const ports::Deadline& deadline);

}  // namespace pgmahout::agent
