#pragma once

#include <cstdint>
#include <string>

namespace pgmahout::model {

/// Whether the new primary lacks commits that were acknowledged to clients.
enum class Loss : std::uint8_t {
  none,     ///< proven: no commit is lost
  unknown,  ///< no proof either way
  certain,  ///< the old primary has WAL that the new one lacks
};

/// The verdict of a failover on what was lost, with the proof or why there is none.
struct LossVerdict {
  Loss loss = Loss::unknown;
  std::string reason;

  bool operator==(const LossVerdict&) const = default;
};

}  // namespace pgmahout::model
