#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/timeline.hpp"

namespace pgmahout::decide {

/// A timeline that a restore abandoned.
struct GivenUp {
  std::int64_t at = 0;  ///< seconds since 1970
  model::Timeline timeline;
  std::string cluster;  ///< its system identifier

  bool operator==(const GivenUp&) const = default;
};

/// The timeline that holds that cluster's data of that moment: the first one abandoned after it.
/// Empty if the current timeline history holds them.
[[nodiscard]] std::optional<model::Timeline> timeline_of(const std::vector<GivenUp>& ways,
                                                         const std::string& cluster,
                                                         std::int64_t moment);

/// Adds a comment to a history file for each of these timelines that it does not list yet.
/// PostgreSQL copies comments into the histories of all later timelines.
[[nodiscard]] std::string with_given_up(std::string history, const std::vector<GivenUp>& ways);

/// Parses the comments that with_given_up() wrote.
[[nodiscard]] std::vector<GivenUp> given_up_in(const std::string& history);

}  // namespace pgmahout::decide
