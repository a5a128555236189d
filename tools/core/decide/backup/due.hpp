#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "model/backup.hpp"
#include "model/cluster.hpp"

namespace pgmahout::decide {

/// The backup that is due now. A full backup is due if there is none, or none since its last
/// scheduled time. Otherwise the same rule applies to the differential backup. `now` and the result
/// of `on_the_wall` are minutes since 1970 in the node's local time.
[[nodiscard]] std::optional<model::BackupKind> due_backup(
    const model::Backup& wanted, const model::StoredBackups& there, std::int64_t now,
    const std::function<std::int64_t(std::int64_t)>& on_the_wall);

/// Whether a scheduled time has passed since `last` (same unit as `now`). A job that has never run
/// is due at once, unless its schedule is "never".
[[nodiscard]] bool is_due(const model::Schedule& schedule, std::optional<std::int64_t> last,
                          std::int64_t now);

/// Whether twice the longest interval between the scheduled `days` has passed since `last`. Times
/// are seconds since 1970.
[[nodiscard]] bool is_overdue(unsigned days, std::int64_t last, std::int64_t now);

}  // namespace pgmahout::decide
