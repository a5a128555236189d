#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace pgmahout::model {

/// What the Patroni of one node reports.
struct PatroniState {
  std::string version;
  std::string leader;                  ///< the node that holds the leader key; empty: none
  std::vector<std::string> members;    ///< the nodes that run or stream
  std::vector<std::string> differing;  ///< settings in etcd that differ from the inventory
  bool paused = false;
};

/// What the etcd of one node reports.
struct EtcdState {
  std::string leader;               ///< the id of etcd's own leader; empty: none
  std::vector<std::string> voters;  ///< the names of the members that have started and vote
  std::vector<std::string> alarms;
  std::int64_t bytes = 0;       ///< of its database
  std::int64_t syncs = 0;       ///< of its log, since it started
  std::int64_t slow_syncs = 0;  ///< those that took longer than 16 ms
};

}  // namespace pgmahout::model
