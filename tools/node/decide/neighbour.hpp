#pragma once

#include <cstdint>

namespace pgmahout::decide {

/// Another host of the cluster, as the guard hears it.
struct Neighbour {
  bool heard = false;          ///< this guard has heard it at least once
  std::int64_t silent_ms = 0;  ///< since it was heard last
  bool reported_lost = false;  ///< the guard's last report to the watchdog
};

enum class NeighbourStep : std::uint8_t {
  none,
  make_sure,  ///< probe it by another method before reporting it as lost
  found,      ///< report to the watchdog that it is back
};

/// The guard's next step about that host. A host that never answered is not judged: a firewall that
/// drops pings must not break a healthy cluster apart.
[[nodiscard]] NeighbourStep neighbour_step(const Neighbour& neighbour, std::int64_t patience_ms);

}  // namespace pgmahout::decide
