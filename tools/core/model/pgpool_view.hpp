#pragma once

#include <string>
#include <vector>

namespace pgmahout::model {

/// Pgpool-II's view of one node.
struct BackendView {
  int id = -1;
  bool up = false;
  bool primary = false;

  bool operator==(const BackendView&) const = default;
};

using BackendViews = std::vector<BackendView>;

/// One watchdog's view of the watchdog cluster.
struct WatchdogView {
  bool quorum = false;
  bool leader = false;      ///< this watchdog leads, so it runs the failover commands
  std::string leader_host;  ///< address of the leader; empty: none
};

}  // namespace pgmahout::model
