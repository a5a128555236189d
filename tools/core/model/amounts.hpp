#pragma once

#include <cstdint>
#include <string>

namespace pgmahout::model {

/// "1.4 GiB", "23 MiB", "512 KiB".
[[nodiscard]] std::string human_bytes(std::uint64_t bytes);

/// "0:42", "1:03:20".
[[nodiscard]] std::string human_time(std::uint64_t seconds);

/// How far long work has come.
struct Progress {
  std::uint64_t bytes = 0;
  std::uint64_t total = 0;             ///< 0: unknown
  std::uint64_t bytes_per_second = 0;  ///< 0: unknown
};

/// "12 GiB of 30 GiB, 98 MiB/s, 3:08 left", without what is unknown.
[[nodiscard]] std::string in_words(const Progress& progress);

}  // namespace pgmahout::model
