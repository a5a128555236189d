#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/exit_code.hpp"
#include "model/node_report.hpp"

namespace pgmahout::model {

/// The severity of a finding, in ascending order.
enum class Severity : std::uint8_t {
  note,      ///< worth knowing
  warning,   ///< the cluster works, but needs attention
  unknown,   ///< a node did not answer, so the state is unknown
  critical,  ///< clients cannot write, or may lose what they wrote
};

/// "note", "warning", "unknown", "critical".
[[nodiscard]] std::string_view to_string(Severity severity);

/// What a finding stands in the way of.
enum class Hinders : std::uint8_t {
  nothing,
  failover,  ///< of the whole cluster, or with this node's help
  rejoin,    ///< the old primary's return after a failover
};

/// A problem or a remark in the cluster's status.
struct Finding {
  std::string id;  ///< stable, "standby.not_streaming"
  Severity severity = Severity::warning;
  std::string node;  ///< empty: the whole cluster
  std::string what;
  std::string next;  ///< what to do, or which service repairs it
  Hinders hinders = Hinders::nothing;
};

/// The observed role of a node.
enum class Role : std::uint8_t { unknown, primary, standby, none, witness };

/// "unknown", "primary", "standby", "none", "witness".
[[nodiscard]] std::string_view to_string(Role role);

/// One node as shown to the user: its actual state and the cluster manager's view of it.
struct NodeStatus {
  std::string name;
  std::string address;
  Role role = Role::unknown;
  Role expected = Role::unknown;  ///< primary for the intended primary, else standby
  std::string
      state;  ///< silent, stopped, fenced, starting, not answering, writable, streaming, ...
  Timeline timeline;
  Lsn lsn;
  std::optional<std::int64_t> lag_bytes;  ///< WAL of the primary that it has not replayed
  std::optional<std::int64_t> lag_ms;
  std::optional<std::int64_t> sent_lag_bytes;   ///< WAL not yet sent to it
  std::optional<std::int64_t> write_lag_bytes;  ///< WAL that it has not written
  std::optional<std::int64_t> flush_lag_bytes;  ///< WAL that it has not flushed
  std::string sync;                             ///< of a standby: async, sync, quorum, potential
  std::string slot;      ///< of a standby, on the primary: active, inactive, lost, missing
  std::string pgpool;    ///< the leading Pgpool-II's view of it: "up primary"; empty: unknown
  std::string watchdog;  ///< leader, member, no quorum, not answering
  bool holds_vip = false;
  bool guarded = false;                          ///< both of our services run
  bool paused = false;                           ///< automatic failover is paused
  std::string fence;                             ///< why it is fenced
  std::optional<std::int64_t> certificate_days;  ///< until its server certificate expires
  std::vector<std::string> tags;                 ///< "never promote", "no reads", "delayed 3600 s"
  std::vector<Link> links;                       ///< its SSH and SQL checks of the nodes
};

/// What would happen if the primary were lost now. Each text is a cause; empty: it would work.
struct Readiness {
  std::string no_failover;
  std::string no_rejoin;
  /// From a power loss of the primary to the next commit; nothing: unknown, or no failover.
  std::optional<std::int64_t> failover_seconds;
  std::string waits_for;  ///< the standby whose backlog makes that longer than usual
};

/// A logical slot of the primary, or another program's physical one.
struct SlotFate {
  SlotUse slot;
  std::string obstacle;  ///< why a change of primary would lose it now; empty: it would survive
};

/// How the two sites stand, as this one sees it.
struct SiteStatus {
  bool follows = false;
  bool is_down = false;       ///< the other site has taken over, and this one waits for a person
  std::string writer;         ///< the other site's primary; empty: none is seen
  bool is_streaming = false;  ///< any node of the following site
  std::optional<std::int64_t> behind_bytes;  ///< of its best node
  std::optional<std::int64_t> behind_ms;
};

/// "this site follows 10.0.0.181, and is 0.4 s and 12 kB behind".
[[nodiscard]] std::string to_string(const SiteStatus& status);

/// A snapshot of the cluster's state.
struct ClusterStatus {
  std::string cluster;
  std::string primary;     ///< empty: none or unknown
  std::string leader;      ///< node of the leading Pgpool-II; empty: none or unknown
  std::string vip;         ///< the clients' address; empty: they list the nodes
  bool vip_moves = true;   ///< false: no node holds it
  std::string vip_holder;  ///< empty: none or unknown
  bool quorum = false;
  std::vector<NodeStatus> nodes;
  std::vector<Finding> findings;  ///< the worst first
  std::optional<ChangeNote> last_change;
  std::string second_repository;      ///< its last backup and test restore; empty: there is none
  std::string last_test_restore;      ///< result and time of the last test restore; empty: none
  std::string last_backup;            ///< kind and time, or "none yet"; empty: no repository
  std::string manager = "Pgpool-II";  ///< see StackTraits
  std::string arbiter = "watchdog";
  Readiness readiness;
  std::vector<SlotFate> slots;
  std::optional<SiteStatus> site;  ///< none: there is no other site
};

/// The worst of the findings; note when there is none.
[[nodiscard]] Severity worst(const ClusterStatus& status);

/// The last line of the status, which no other line contradicts.
[[nodiscard]] std::string verdict(const ClusterStatus& status);

/// 0: the worst finding is a note; 7: it is of severity unknown; else 1.
[[nodiscard]] ExitCode exit_code(const ClusterStatus& status);

}  // namespace pgmahout::model
