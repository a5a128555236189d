#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "model/node_state.hpp"
#include "model/replication.hpp"

namespace pgmahout::decide {

/// A server that is about to start.
struct GateQuestion {
  model::Observation seen;  ///< all nodes; of this node only the name is read
  int self = 0;
  model::Replication replication;
  model::SystemIdentifier system_identifier;
  model::TimelineHistory history;    ///< of the timeline that it would write on
  std::optional<std::string> fence;  ///< the reason, if a fence keeps it down
  bool released = false;             ///< the failover that fenced it gave up without a promotion
  bool as_standby = false;           ///< it would come up in recovery
  bool has_led = false;              ///< it has a primary record, so the cluster has had standbys
  std::string starting;              ///< another node whose server is just starting
  /// The servers that have been starting for long, with the timeline of their data; 0: unknown.
  std::map<std::string, model::Timeline> still_starting;
  std::optional<model::Lsn> end;  ///< of its WAL; nothing: unknown
  bool is_survivor = false;       ///< a person has declared the other nodes lost
};

enum class GateAction : std::uint8_t {
  open,      ///< the server may start
  wait,      ///< not known yet: ask again
  fence,     ///< another node is the primary: the server stays down until it rejoins
  stay,      ///< it is fenced already
  outdated,  ///< it went back in time: the server stays down until it is copied afresh
};

struct GateDecision {
  GateAction action = GateAction::wait;
  std::string reason;

  bool operator==(const GateDecision&) const = default;
};

/// Whether a server may start. A standby always may. N, W and R are as in present_primary.hpp.
///
/// A would-be primary is fenced if another node is primary or on a newer timeline, or if it lacks
/// confirmed commits. A node that keeps its standbys was not replaced, whatever the timelines say.
///
/// It is outdated if another node has more of its own WAL. Its standbys would confirm new commits
/// by their old positions.
///
/// It waits while:
/// - another server is just starting;
/// - another server is still starting on a newer timeline, unless replication is strict. The
///   standbys may have missed its promotion;
/// - a failover holds its lock on a frozen standby;
/// - a standby is frozen and a node is silent, because the silent node may have been promoted;
/// - a standby follows a silent node, for the same reason;
/// - too few nodes answer. They must be a majority with this node, and at least W: a proven
///   promotion is known to R nodes, and W of N cannot miss all of R. A released node needs every
///   answer, because its clean shutdown lets a failover prove the same with fewer standbys.
[[nodiscard]] GateDecision decide_gate(const GateQuestion& question);

}  // namespace pgmahout::decide
