#pragma once

#include <string>

#include "model/cluster.hpp"
#include "model/error.hpp"
#include "model/node_state.hpp"

namespace pgmahout::decide {

/// The node that makes a backup, and the primary that it backs up.
struct BackupPair {
  std::string maker;
  std::string primary;

  bool operator==(const BackupPair&) const = default;
};

/// Chooses a standby, to spare the primary: the streaming standby with the highest id, which is the
/// last in line to lead Pgpool-II. Without one, chooses the primary. Nodes with the same
/// observation make the same choice. Refused unless there is exactly one primary.
[[nodiscard]] model::Result<BackupPair> choose_for_backup(const model::Observation& seen,
                                                          const model::Replication& replication);

/// The same, except that only the node on which the backups lie can write one there.
[[nodiscard]] model::Result<BackupPair> choose_maker(const model::Observation& seen,
                                                     const model::Cluster& cluster);

}  // namespace pgmahout::decide
