#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "world.hpp"

namespace pgmahout::simulate {

/// One fault, as data: a schedule can be printed, and run again with fewer faults.
struct Fault {
  Time when{0};
  Time lasts{0};
  int kind = 0;
  int host = -1;  ///< -1: the primary at that time
  int other = 1;  ///< how many hosts further on the second one is, where a fault has two
  Time delay{0};  ///< of what comes a moment later

  bool operator==(const Fault&) const = default;
};

using Schedule = std::vector<Fault>;

/// Rare days begin with a situation that ordinary days hardly ever reach. Days in use have faults
/// that people and storage cause. Days for the ladders have faults that do not end by themselves.
enum class Beginning : std::uint8_t {
  ordinary,
  rare,
  in_use,
  with_witness,
  for_ladders,
  impatient
};

/// The faults of a day, some of them in the middle of what the last one set off.
[[nodiscard]] Schedule draw_faults(Random& random, int hosts, Time from, Time until,
                                   Beginning beginning);

/// Schedules the faults in a world; each ends some time later.
void play(World& world, const Schedule& schedule);

/// Ends what is still broken: power, time, network and disks are back.
void mend_everything(World& world);

[[nodiscard]] std::string name_of(const Fault& fault);
/// The names of all kinds that ordinary days draw.
[[nodiscard]] std::vector<std::string> fault_names();

}  // namespace pgmahout::simulate
