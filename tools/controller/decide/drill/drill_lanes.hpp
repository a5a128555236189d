#pragma once

#include <vector>

#include "model/drill_record.hpp"

// Evaluates the samples that a drill took of the nodes.
namespace pgmahout::decide {

/// Counts the commits that prove two writers: they began after another node had committed on the
/// same or a newer timeline. A commit that began earlier and was answered late proves nothing. Nor
/// does a commit within `slack_ms` of the other node's first, because the two reports can be
/// delayed by that much.
[[nodiscard]] std::int64_t two_writer_commits(const std::vector<model::NodeCommit>& commits,
                                              std::int64_t slack_ms = 50);

/// Each node's role over time. A sample counts for at most half a second; then the role is unknown.
[[nodiscard]] std::vector<model::DrillLane> lanes_of(const model::DrillRecord& record);

}  // namespace pgmahout::decide
