#pragma once

#include <cstdint>
#include <vector>

#include "model/backup.hpp"
#include "model/wal_position.hpp"

namespace pgmahout::decide {

/// The periods since the first backup that cannot be restored along that timeline history. Each
/// runs from the last WAL before a missing file to the next backup after it. WAL before `since`
/// counts as whole.
[[nodiscard]] model::BackupHoles holes_in(const model::StoredBackups& there,
                                          const std::vector<model::ArchivedWal>& wal,
                                          const model::TimelineHistory& history,
                                          std::uint64_t segment_bytes, model::Lsn since = {});

/// Whether the present cannot be restored until the next backup.
[[nodiscard]] bool has_open_hole(const model::BackupHoles& holes);

/// Describes a WAL gap in a sentence. `to` is empty if the gap is still open.
[[nodiscard]] std::string hole_in_words(const std::string& from, const std::string& to);
[[nodiscard]] std::string hole_in_words(const model::BackupHole& hole);

}  // namespace pgmahout::decide
