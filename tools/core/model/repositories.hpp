#pragma once

#include <vector>

#include "model/cluster.hpp"

// The two backup repositories share nothing but the code: each has its own services, queue of WAL,
// locks and records, so that one never waits for the other. That code knows only Cluster::backup,
// and gets the cluster as one repository sees it.
namespace pgmahout::model {

/// pgBackRest holds an advisory lock during a backup, and such a lock counts in one database.
inline constexpr const char* kSecondBackupDatabase = "pgmahout_second_backup";

/// The cluster with its second repository as Cluster::backup. It has none if there is no second.
[[nodiscard]] Cluster with_second_repository(Cluster cluster);

/// The cluster as each of its repositories sees it. Empty without backups.
[[nodiscard]] std::vector<Cluster> by_repository(const Cluster& cluster);

/// The same without the one that `cluster` has as Cluster::backup: at most one.
[[nodiscard]] std::vector<Cluster> by_other_repository(const Cluster& cluster);

/// Whether the two would write their backups to the same place.
[[nodiscard]] bool share_a_repository(const Cluster& one, const Cluster& other);

}  // namespace pgmahout::model
