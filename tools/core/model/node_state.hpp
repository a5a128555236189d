#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/error.hpp"
#include "model/system_identifier.hpp"
#include "model/wal_position.hpp"

namespace pgmahout::model {

/// Measured on two slow cores. It stands in until a node has measured its own speed.
inline constexpr std::int64_t kUsualReplayBytesPerSecond = 64'000'000;

/// Less WAL than this is replayed in a moment, and says nothing about a standby.
inline constexpr std::uint64_t kNotableBacklog = 16U << 20U;

/// One answer of a running server about itself. A node name is empty where its address is empty or
/// belongs to no node of the cluster.
struct ServerState {
  bool in_recovery = false;
  SystemIdentifier system_identifier;
  Timeline timeline;  ///< of the WAL being written or received
  Lsn write;          ///< end of its own WAL; only out of recovery
  Lsn receive;        ///< received and flushed by streaming; 0 after a restart without a primary
  Lsn replay;
  TimelineHistory history;
  bool frozen = false;     ///< in recovery, with an empty primary_conninfo
  bool elected = false;    ///< a failover or initdb began its timeline, not a promotion by hand
  bool promoting = false;  ///< asked to leave recovery, and not done yet
  bool in_turn = false;    ///< a failover holds the failover lock on it
  bool receiving = false;  ///< a WAL receiver is streaming
  std::optional<std::int64_t> heard_ms_ago;  ///< age of the WAL receiver's last message
  std::optional<std::int64_t> silent_ms;     ///< the same by the guard, once the receiver is gone
  /// An upper limit for it, known also before the guard has seen the receiver gone. Agents do not
  /// send it.
  std::optional<std::int64_t> longest_silence_ms;
  std::string sender_host;  ///< the server that the WAL receiver streams from
  std::string sender;
  int sender_port = 0;
  std::string follows_host;  ///< the server in its primary_conninfo
  std::string follows;
  std::string followed_host;  ///< while frozen: the server that it followed before
  std::string followed;
  Timeline claimed;      ///< the timeline that the last failover set out to begin; 0: unknown
  std::string claimant;  ///< the node that it was about to promote
  /// It has an apply delay, and WAL still to replay. It connects to a primary only after that.
  bool has_backlog = false;
  bool is_held_back = false;  ///< it has an apply delay, and a person has paused its replay
  bool is_shut_in = false;    ///< as primary it would not serve: no port leads to it, or no room
  bool is_damaged = false;    ///< it has seen a damaged page

  /// It has restarted, and is at work on WAL of its own disk. That may reach beyond position().
  bool hides_its_end = false;
  /// Its libraries may sort text differently from the primary's. Only a person may promote it.
  bool sorts_otherwise = false;
  /// Its node has the record that a primary may have commits which no standby has.
  bool knows_of_alone = false;
  /// A person has made it the primary without the other nodes, and no standby has caught up since.
  bool is_survivor = false;

  /// Whether it would make a good primary, as far as its own node knows.
  [[nodiscard]] bool is_sound() const { return !is_shut_in && !is_damaged; }

  /// The end of its WAL. After a restart without a primary `receive` falls back to the start of a
  /// segment, behind `replay`, so the greater one counts.
  [[nodiscard]] WalPosition position() const {
    return {timeline, in_recovery ? std::max(receive, replay) : write};
  }
  /// The bytes that a standby has and must still replay.
  [[nodiscard]] std::uint64_t backlog() const { return position().lsn.bytes - replay.bytes; }
  /// The node whose commits this standby confirmed last.
  [[nodiscard]] const std::string& confirmed_to() const {
    return follows.empty() ? followed : follows;
  }
};

/// A server that does not run, as the node's agent reads it from the data directory.
struct StoppedServer {
  std::optional<SystemIdentifier> system_identifier;
  bool has_data = false;
  bool standby_signal = false;
  bool fenced = false;       ///< it starts again only as a standby
  Timeline timeline;         ///< the newest that it knows; 0: unknown
  Lsn end;                   ///< of its WAL on that timeline; 0: unknown
  std::string follows_host;  ///< the server in its primary_conninfo
  std::string follows;
};

/// One node as it was observed. A witness appears as a standby for as long as it vouches for its
/// WAL, and otherwise as a stopped server without data.
struct NodeState {
  std::string name;
  int id = 0;
  std::optional<ServerState> server;
  std::optional<Error> silence;          ///< why a question to the node got no answer
  std::optional<StoppedServer> stopped;  ///< only where the node's agent was asked
  bool rejects = false;                  ///< the silence is an error of a server that is alive
  bool confirms = true;                  ///< Cluster::confirms()
  bool may_lead = true;                  ///< Node::may_lead()
  bool is_delayed = false;               ///< Node::is_delayed()

  [[nodiscard]] bool accepts_writes() const { return server && !server->in_recovery; }
  [[nodiscard]] bool is_standby() const { return server && server->in_recovery; }
  [[nodiscard]] bool is_witness() const { return confirms && !may_lead; }
  /// A standby whose answer counts in the proof of a failover.
  [[nodiscard]] bool is_confirmer() const { return confirms && is_standby(); }
  [[nodiscard]] bool is_candidate() const { return may_lead && is_standby(); }
  [[nodiscard]] bool streams_from(const std::string& sender) const {
    return is_standby() && server->receiving && server->sender == sender;
  }
  /// A delayed standby that will stream from that primary once it has replayed what it has.
  [[nodiscard]] bool is_on_its_way_to(const NodeState& primary) const;
  /// A delayed standby that a person has paused, perhaps to rescue data. No repair touches it.
  [[nodiscard]] bool is_held_back() const { return is_delayed && server && server->is_held_back; }
};

struct Cluster;
struct Node;

/// The state of a node before anything is known of its server.
[[nodiscard]] NodeState unobserved(const Cluster& cluster, const Node& node);

/// All nodes of the cluster at about one moment, by id.
struct Observation {
  std::vector<NodeState> nodes;

  [[nodiscard]] const NodeState& at(int id) const { return nodes.at(static_cast<std::size_t>(id)); }
  [[nodiscard]] bool has_writer() const {
    return std::ranges::any_of(nodes, &NodeState::accepts_writes);
  }
  /// How many other nodes can confirm the commits of that primary, whether they answered or not.
  [[nodiscard]] int confirmers_beside(int primary) const {
    return static_cast<int>(std::ranges::count_if(
        nodes, [&](const NodeState& node) { return node.id != primary && node.confirms; }));
  }
};

}  // namespace pgmahout::model
