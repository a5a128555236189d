#include "controller/report/copy_progress.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace pgmahout::report {

namespace {

std::string bar(double share) {
  constexpr int kCells = 24;
  const int full = static_cast<int>(share * kCells);
  return "[" + std::string(static_cast<std::size_t>(full), '#') +
         std::string(static_cast<std::size_t>(kCells - full), '.') + "]";
}

std::string amounts(const CopyProgress& progress) {
  const double share =
      std::min(1.0, static_cast<double>(progress.bytes) / static_cast<double>(progress.total));
  const double rate =
      progress.seconds > 0 ? static_cast<double>(progress.bytes) / progress.seconds : 0;
  return fmt::format(
      "{} {:3.0f}% {}", bar(share), share * 100,
      model::in_words({progress.bytes, progress.total, static_cast<std::uint64_t>(rate)}));
}

}  // namespace

std::string copy_progress_line(const CopyProgress& progress, std::size_t width) {
  std::string state = progress.verdict;
  if (state.empty()) state = progress.total == 0 ? "waiting for the checkpoint" : amounts(progress);
  std::string line = fmt::format("{:<16} {}", progress.node, state);
  if (line.size() > width) line.resize(width);
  return line;
}

}  // namespace pgmahout::report
