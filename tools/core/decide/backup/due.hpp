#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "model/backup.hpp"
#include "model/cluster.hpp"

namespace pgmahout::decide {

/// Which backup is missing at the moment: the full one when there is none since the last moment at
/// which it should have been made, or none at all; else the difference, likewise. `now` and what
/// `on_the_wall` makes of a backup's time are minutes since 1970 as the node's clock shows them.
[[nodiscard]] std::optional<model::BackupKind> due_backup(
    const model::Backup& wanted, const model::KeptBackups& there, std::int64_t now,
    const std::function<std::int64_t(std::int64_t)>& on_the_wall);

/// Whether a moment of that schedule has come since `last`, in the same minutes as `now`; what has
/// never been done is due at once, unless it is never wanted.
[[nodiscard]] bool is_due(const model::Schedule& schedule, std::optional<std::int64_t> last,
                          std::int64_t now);

/// Whether twice the longest pause between those days of a Schedule has passed since `last`. Times
/// are seconds since 1970.
[[nodiscard]] bool is_overdue(unsigned days, std::int64_t last, std::int64_t now);

}  // namespace pgmahout::decide
