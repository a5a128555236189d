#pragma once

#include <chrono>

#include "model/bootstrap.hpp"
#include "model/cluster.hpp"

namespace pgmahout::settings {

/// The timers that the failover profile selects.
///
/// The arithmetic, with P = health_check_period, S = checked_after, T = health_check_timeout,
/// R = health_check_max_retries, D = health_check_retry_delay:
/// - Each health check costs the server a process, so P is long. When a server has been silent for
///   S seconds, each node's guard makes its Pgpool-II check the server at once.
/// - Pgpool-II declares a node lost (R + 1) * a + R * D seconds after the fault, plus up to S. One
///   attempt takes a = 0 if the connection is refused, min(T, connect_timeout) if the host is
///   unreachable, and T if the host accepts but hangs.
/// - Its vote counts for 15 seconds (releases before 4.1.14, 4.2.11, 4.3.4 and 4.4.1; later ones
///   may count longer). The slowest detection, S + (R + 1) * T + R * D, must stay below that.
///   Otherwise the first vote expires before the last arrives, and no majority is reached.
/// - A watchdog checks every wd_interval and declares a peer lost after wd_heartbeat_deadtime
///   without a heartbeat. Three checks and three heartbeats must fit into the deadtime, or one
///   lost packet moves the virtual address.
/// - search_primary_node_timeout is short in all profiles. failover_command returns once the new
///   primary is promoted, so the first search finds it. Without a promotion, a longer search only
///   keeps clients waiting. A primary that starts later is attached by its guard.
/// - An isolated primary is fenced by its own guard. The guard notices after quorum_loss_noticed(),
///   waits fence_after in case the outage is brief, and has stopped the server stop_bound later.
///   The other nodes cannot see this. If the primary may acknowledge commits alone, they wait
///   promotion_wait before promoting. As long as the fence completes kFenceMargin earlier, two
///   primaries never acknowledge commits at once.
/// - The kernel ends a session with a dead host after 0.2 * (2^(tcp_retries + 1) - 1) seconds of
///   retransmissions, or after its keepalives. Both outlast the tolerated pause. The kernel of a
///   client that only pauses reading answers every probe, so that client may pause for any time.
struct Timers {
  std::chrono::seconds health_check_period;
  /// How long a server may be silent before it is checked at once; at most P.
  std::chrono::seconds checked_after;
  std::chrono::seconds health_check_timeout;
  int health_check_max_retries;
  std::chrono::seconds health_check_retry_delay;
  std::chrono::milliseconds connect_timeout;
  std::chrono::seconds sr_check_period;
  std::chrono::seconds search_primary_node_timeout;
  std::chrono::seconds wd_interval;
  std::chrono::seconds wd_heartbeat_keepalive;
  std::chrono::seconds wd_heartbeat_deadtime;
  std::chrono::seconds keepalives_idle;
  std::chrono::seconds keepalives_interval;
  int keepalives_count;
  /// For clients only. On a server it would also disconnect a client that pauses reading.
  std::chrono::milliseconds tcp_user_timeout;
  /// TCP retransmissions on connections without their own timeout, such as Pgpool-II's. They last
  /// 6, 13 or 26 seconds in total, by profile.
  int tcp_retries;
  /// A standby does not reply while it waits for its disk, so this is as long as disk_timeout. TCP
  /// notices a dead host sooner.
  std::chrono::milliseconds wal_sender_timeout;
  std::chrono::milliseconds wal_receiver_timeout;
  /// How long the guard waits before it fences a primary that has neither the watchdog's quorum nor
  /// a responding standby.
  std::chrono::milliseconds fence_after;
  /// The time within which a fenced server has stopped: immediate shutdown, then SIGKILL.
  std::chrono::milliseconds stop_bound;
  /// The wait from the last known contact with the old primary to a promotion, if the old primary
  /// is not confirmed stopped.
  std::chrono::milliseconds promotion_wait;
  /// How long one small write may take before its disk counts as hanging, not as slow.
  std::chrono::milliseconds disk_timeout;
  /// How often a guard polls all servers while every one is in its role. A host or server that
  /// fails is noticed without this poll: by pings, and by the guard on its own node.
  std::chrono::seconds between_calm_polls;
  /// How often a guard logs in to its own server anew.
  std::chrono::seconds between_logins;
  /// How often a node rehearses an order to one of the nodes, over a new SSH login.
  std::chrono::seconds between_rehearsals;

  bool operator==(const Timers&) const = default;
};

/// How long a vote for a failover counts in every release.
constexpr std::chrono::seconds kVoteWindow{15};

/// The minimum gap between the slowest fence and the earliest promotion. The guard wakes late on a
/// busy machine, and the clocks of two machines drift.
constexpr std::chrono::milliseconds kFenceMargin{500};

/// The timers of that profile. A primary may pause for less than 3 (fast), 9 (balanced) or 13
/// (safe) seconds without causing a failover.
[[nodiscard]] Timers timers_of(model::FailoverProfile profile);

/// The longest time from a fault to a Pgpool-II's vote: S + (R + 1) * T + R * D.
[[nodiscard]] std::chrono::seconds slowest_detection(const Timers& timers);

/// The shortest pause of a hung node that can cause a failover: (R + 1) * T + R * D.
[[nodiscard]] std::chrono::seconds tolerated_pause(const Timers& timers);

/// From a power loss of the primary to the first commit at a standby without a backlog, roughly.
[[nodiscard]] std::chrono::milliseconds usual_takeover(const Timers& timers,
                                                       const model::Replication& replication);

/// The longest time from the other watchdogs' last heartbeat until this one knows that it has no
/// quorum: wd_heartbeat_deadtime + wd_interval, because it checks only every wd_interval. Standbys
/// that fell silent at the same time are noticed by then too, by the age of their replies.
[[nodiscard]] std::chrono::seconds quorum_loss_noticed(const Timers& timers);

/// The longest time from a primary's isolation until it has stopped: quorum_loss_noticed +
/// fence_after + stop_bound.
[[nodiscard]] std::chrono::milliseconds slowest_fence(const Timers& timers);

/// Whether the slowest fence completes at least kFenceMargin before a standby may be promoted.
[[nodiscard]] bool fence_precedes_promotion(const Timers& timers);

/// The maximum age of the primary's last message for a standby to vouch that the primary is alive:
/// wal_receiver_timeout / 2 + 300 ms. After half its timeout in silence, a WAL receiver requests a
/// reply (walreceiver.c), so even an idle primary sends by then. The 300 ms cover the round trip.
[[nodiscard]] std::chrono::milliseconds hearing_age(const Timers& timers);

/// Timeouts with which clients notice a dead host as quickly as the servers notice a dead client.
/// The login timeout equals the time that a connection may be silent.
[[nodiscard]] model::ClientTimers client_timers(const Timers& timers);

/// The profile's timers with the user's overrides: the guard's timers, and those in
/// pgmahout_pgpool_settings (plain numbers in the parameter's unit). Errors: invalid, naming the
/// parameter.
[[nodiscard]] model::Result<Timers> effective_timers(const model::Cluster& cluster);

/// Whether that parameter of Pgpool-II is one of the timers.
[[nodiscard]] bool is_timer(std::string_view parameter);

/// Patroni's own timers, in seconds. It requires ttl >= 20, retry_timeout >= 3, and
/// loop_wait + 2 * retry_timeout <= ttl. The guard ends a dead leader's lease sooner.
struct PatroniTimers {
  int ttl;
  int loop_wait;
  int retry_timeout;
};

[[nodiscard]] PatroniTimers patroni_timers(model::FailoverProfile profile);

}  // namespace pgmahout::settings
