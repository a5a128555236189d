#include "model/amounts.hpp"

#include <fmt/format.h>

#include <array>

namespace pgmahout::model {

std::string human_bytes(std::uint64_t bytes) {
  constexpr std::array<const char*, 5> kUnits{"B", "KiB", "MiB", "GiB", "TiB"};
  double value = static_cast<double>(bytes);
  std::size_t unit = 0;
  while (value >= 1024 && unit + 1 < kUnits.size()) {
    value /= 1024;
    ++unit;
  }
  return value < 10 && unit > 0 ? fmt::format("{:.1f} {}", value, kUnits.at(unit))
                                : fmt::format("{:.0f} {}", value, kUnits.at(unit));
}

std::string human_time(std::uint64_t seconds) {
  if (seconds < 3600) return fmt::format("{}:{:02}", seconds / 60, seconds % 60);
  return fmt::format("{}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60);
}

std::string in_words(const Progress& progress) {
  std::string words = human_bytes(progress.bytes);
  if (progress.total > 0) words += " of " + human_bytes(progress.total);
  if (progress.bytes_per_second == 0) return words;
  words += ", " + human_bytes(progress.bytes_per_second) + "/s";
  if (progress.bytes >= progress.total) return words;
  return words + ", " + human_time((progress.total - progress.bytes) / progress.bytes_per_second) +
         " left";
}

}  // namespace pgmahout::model
