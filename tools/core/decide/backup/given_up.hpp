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

  bool operator==(const GivenUp&) const = default;
};

/// The timeline that has that cluster's data as they were at that moment: the first that was given
/// up after it. Nothing: the present way has them.
[[nodiscard]] std::optional<model::Timeline> timeline_of(const std::vector<GivenUp>& ways,
                                                         const std::string& cluster,
                                                         std::int64_t moment);

/// A timeline's history file with a comment for each of these ways that it does not name yet.
/// PostgreSQL copies comments into the histories of all later timelines.
[[nodiscard]] std::string with_given_up(std::string history, const std::vector<GivenUp>& ways);

/// Reads those comments.
[[nodiscard]] std::vector<GivenUp> given_up_in(const std::string& history);

}  // namespace pgmahout::decide
