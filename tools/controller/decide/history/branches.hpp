#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/cluster_history.hpp"

namespace pgmahout::decide {

/// The primary or, if there is none, the standby on the newest timeline.
struct PresentServer {
  std::string node;
  model::ServerTimeline server;
};

/// Empty if no server answers. With two primaries, takes the one on the newer timeline and adds a
/// remark.
[[nodiscard]] std::optional<PresentServer> present_server(const model::NodeHistories& histories,
                                                          std::vector<std::string>& remarks);

/// A timeline switch according to .history files and records, and the nodes that report it.
/// Two branches with the same number come from two independent promotions.
struct Branch {
  model::Timeline timeline;
  std::optional<model::TimelineSwitch> parent;  ///< empty: none known, as for timeline 1
  std::string written;                          ///< time of its earliest file; empty: unknown
  std::vector<std::string> nodes;
  bool recorded = false;
  bool stands = false;  ///< a history file that was not renamed lists it
  bool undone = false;  ///< it has history files, but all were renamed
};

/// All branches, sorted by timeline. If several with the same number were not undone, keeps one and
/// adds a remark for the others. It prefers the current primary's, then a recorded one, then the
/// one that most nodes report.
[[nodiscard]] std::vector<Branch> branches_of(const model::NodeHistories& histories,
                                              const std::optional<PresentServer>& present,
                                              std::vector<std::string>& remarks);

}  // namespace pgmahout::decide
