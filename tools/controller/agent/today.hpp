#pragma once

#include <chrono>
#include <cstdint>

namespace pgmahout::agent {

/// Days since 1970, by this machine's clock.
[[nodiscard]] inline std::int64_t today() {
  return std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now())
      .time_since_epoch()
      .count();
}

}  // namespace pgmahout::agent
