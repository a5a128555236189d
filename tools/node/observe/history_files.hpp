#pragma once

#include <chrono>
#include <filesystem>
#include <string>
#include <vector>

#include "model/wal_position.hpp"

namespace pgmahout::observe {

/// A timeline history file, unparsed.
struct HistoryFileText {
  model::Timeline timeline;
  std::string content;
  std::chrono::system_clock::time_point written;
  bool undone = false;  ///< renamed to *.undone when the timeline was undone
};

/// The .history files in these directories, newest timeline first, up to a limit on number and
/// total size. Unreadable files are skipped.
[[nodiscard]] std::vector<HistoryFileText> history_files(
    const std::vector<std::filesystem::path>& directories);

}  // namespace pgmahout::observe
