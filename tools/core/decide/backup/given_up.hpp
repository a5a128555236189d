#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/timeline.hpp"

namespace pgmahout::decide {

/// A way that the cluster left by a restore.
struct GivenUp {
  std::int64_t at = 0;  ///< seconds since 1970
  model::Timeline timeline;
  std::string cluster;  ///< the identifier of its data
};

/// The timeline that has that cluster's data as they were at that moment: the first that was given
/// up after it. Nothing: the present way has them.
[[nodiscard]] std::optional<model::Timeline> timeline_of(const std::vector<GivenUp>& ways,
                                                         const std::string& cluster,
                                                         std::int64_t moment);

}  // namespace pgmahout::decide
