#pragma once

#include <cstdint>
#include <string>

#include "model/amounts.hpp"

namespace pgmahout::report {

using model::human_bytes;
using model::human_time;

/// The progress of one copy.
struct CopyProgress {
  std::string node;
  std::uint64_t bytes = 0;
  std::uint64_t total = 0;  ///< 0: not known yet
  double seconds = 0;       ///< since its first byte
  std::string verdict;      ///< "done", "failed" ... once it has ended
};

/// One line of at most `width` columns: node, bar, bytes, rate, time left.
[[nodiscard]] std::string copy_progress_line(const CopyProgress& progress, std::size_t width);

}  // namespace pgmahout::report
