#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/wal_position.hpp"

namespace pgmahout::decide {

/// A timeline that a restore abandoned.
struct AbandonedTimeline {
  std::int64_t at = 0;  ///< seconds since 1970
  model::Timeline timeline;
  std::string cluster;  ///< its system identifier

  bool operator==(const AbandonedTimeline&) const = default;
};

/// The timeline that holds that cluster's data of that moment: the first one abandoned after it.
/// Empty if the current timeline history holds them.
[[nodiscard]] std::optional<model::Timeline> timeline_of(
    const std::vector<AbandonedTimeline>& timelines, const std::string& cluster,
    std::int64_t moment);

/// Adds a comment to a history file for each of these timelines that it does not list yet.
/// PostgreSQL copies comments into the histories of all later timelines.
[[nodiscard]] std::string with_given_up(std::string history,
                                        const std::vector<AbandonedTimeline>& timelines);

/// Parses the comments that with_given_up() wrote.
[[nodiscard]] std::vector<AbandonedTimeline> given_up_in(const std::string& history);

}  // namespace pgmahout::decide
