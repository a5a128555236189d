#pragma once

#include <cstdint>
#include <vector>

#include "model/backup.hpp"
#include "model/timeline.hpp"

namespace pgmahout::decide {

/// The times since the first backup that no restore gets to, along the way to that timeline: from
/// the last WAL before a file that is missing to the next backup behind it.
[[nodiscard]] model::BackupHoles holes_in(const model::KeptBackups& there,
                                          const std::vector<model::KeptWal>& wal,
                                          const model::TimelineHistory& way,
                                          std::uint64_t segment_bytes);

/// Whether the present is out of reach until the next backup.
[[nodiscard]] bool has_open_hole(const model::BackupHoles& holes);

/// A hole as a sentence. `to` is empty where it lasts still.
[[nodiscard]] std::string hole_in_words(const std::string& from, const std::string& to);
[[nodiscard]] std::string hole_in_words(const model::BackupHole& hole);

}  // namespace pgmahout::decide
