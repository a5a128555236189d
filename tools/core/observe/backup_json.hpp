#pragma once

#include <nlohmann/json.hpp>

#include "model/backup.hpp"
#include "model/error.hpp"

namespace pgmahout::observe {

/// {"label","kind","began","ended","bytes","stored_bytes","damaged"}, times in seconds since 1970.
[[nodiscard]] nlohmann::json backup_to_json(const model::StoredBackup& backup);
[[nodiscard]] model::Result<model::StoredBackup> backup_from_json(const nlohmann::json& document);

/// {"backups":[...],"holes":[[FROM,TO] ...]}
[[nodiscard]] nlohmann::json backups_to_json(const model::StoredBackups& backups,
                                             const model::BackupHoles& holes);
[[nodiscard]] model::Result<model::BackupHoles> holes_from_json(const nlohmann::json& document);
[[nodiscard]] model::Result<model::StoredBackups> backups_from_json(const nlohmann::json& document);

/// The clusters in a repository, as a list.
[[nodiscard]] nlohmann::json clusters_to_json(const std::vector<model::StoredCluster>& clusters);
[[nodiscard]] model::Result<std::vector<model::StoredCluster>> clusters_from_json(
    const nlohmann::json& list);

/// {"cluster","timeline","lsn"}
[[nodiscard]] nlohmann::json wal_end_to_json(const model::WalEnd& end);
[[nodiscard]] model::Result<model::WalEnd> wal_end_from_json(const nlohmann::json& document);

}  // namespace pgmahout::observe
