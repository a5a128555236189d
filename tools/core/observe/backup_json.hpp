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
/// Empty for an older agent, which reports no holes.
[[nodiscard]] model::Result<model::BackupHoles> holes_from_json(const nlohmann::json& document);
[[nodiscard]] model::Result<model::StoredBackups> backups_from_json(const nlohmann::json& document);

}  // namespace pgmahout::observe
