#pragma once

#include <cstdint>
#include <string>

#include "model/node_state.hpp"
#include "model/replication.hpp"

namespace pgmahout::decide {

/// The facts by which a node checks its own place in the cluster.
struct RepairQuestion {
  model::Observation seen;  ///< all nodes, this one included
  model::Replication replication;
  int self = -1;
  bool fenced = false;  ///< its server stays down until it has rejoined
  bool held = false;    ///< an administrator has fenced it
  /// For how long it has been neither the primary nor streaming from it.
  std::int64_t not_streaming_ms = 0;
  std::int64_t leaderless_ms = 0;  ///< for how long no node has been primary
  bool led = false;                ///< it has a primary record for its server's timeline
  std::string unheard;             ///< a silent node that may know more; empty: none
  std::int64_t outside_ms = 0;     ///< for how long its server has run outside systemd
};

enum class RepairAction : std::uint8_t {
  nothing,  ///< all is well, or the right step is not known yet
  lead,     ///< it is the primary, and looks after the other nodes
  follow,   ///< it streams from the present primary
  fence,    ///< it writes beside the primary: stop it, whatever the policy
  rejoin,   ///< make it a standby of the primary
  restart,  ///< restart it through systemd, which runs the gate
};

struct RepairDecision {
  RepairAction action = RepairAction::nothing;
  std::string reason;
  int primary = -1;                     ///< the present primary, or -1
  bool primary_keeps_standbys = false;  ///< as keeps_its_standbys() says of that primary

  bool operator==(const RepairDecision&) const = default;
};

/// This node's next step.
/// - A server that was stopped on purpose is left alone, a fenced one is rejoined.
/// - A standby that lost its primary gets time to reconnect.
/// - A promotion is never disturbed.
[[nodiscard]] RepairDecision decide_repair(const RepairQuestion& question);

}  // namespace pgmahout::decide
