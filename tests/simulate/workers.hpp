#pragma once

#include <functional>
#include <memory>

#include "day.hpp"

namespace pgmahout::simulate {

/// Days by their numbers, one after the other.
struct Days {
  std::uint64_t first = 1;
  std::uint64_t count = 1;
};

/// Simulates the days in that many processes, round robin, and passes on the results in order until
/// told to stop. A crash of a process fails its current day, and a new process continues after it.
void live_in_workers(const Days& days, int jobs, const std::function<Day(std::uint64_t)>& live,
                     const std::function<bool(const Day&)>& take);

}  // namespace pgmahout::simulate
