#pragma once

#include <string>

#include "controller/report/text_style.hpp"
#include "model/backup.hpp"

namespace pgmahout::report {

/// The backups as a table.
[[nodiscard]] std::string backup_table(const model::StoredBackups& backups, const TextStyle& style);

/// A table of all backups, followed by the period that a restore can reach.
[[nodiscard]] std::string backups_text(const model::StoredBackups& backups,
                                       const model::BackupHoles& holes, const TextStyle& style);

/// The same as JSON; docs/schemas/backups.json is its schema.
[[nodiscard]] std::string backups_json(const std::string& cluster,
                                       const model::StoredBackups& backups,
                                       const model::BackupHoles& holes = {});

/// The clusters in a repository, each with its size, last write and nodes.
[[nodiscard]] std::string clusters_text(const std::vector<model::StoredCluster>& clusters,
                                        const std::string& present);

/// How to use and remove the server that `restore --aside` has started on that node. The
/// directory is quoted for a shell already.
[[nodiscard]] std::string aside_text(const std::string& node, const std::string& directory,
                                     const std::string& last_commit, const std::string& pg_ctl);

}  // namespace pgmahout::report
