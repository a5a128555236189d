#pragma once

#include <cstdint>
#include <string>

#include "model/node_state.hpp"
#include "model/replication.hpp"

namespace pgmahout::decide {

/// A primary's contact with the rest of the cluster, as its guard sees it.
struct Contact {
  bool quorum = false;     ///< the watchdog of this node sees a quorum
  int standbys_heard = 0;  ///< standbys that replied to their WAL sender just now
  int other_nodes = 0;     ///< that can confirm its commits
};

/// Whether the other nodes may promote a standby behind this primary's back. If this side has no
/// quorum, theirs may have one. With k standbys here they have at most N - k, and their proof needs
/// N - k + W > N, so k < W. Without required durability one standby is enough for them.
[[nodiscard]] bool may_be_replaced(const Contact& contact, const model::Replication& replication);

/// Whether enough standbys reply to make the question to the watchdog unnecessary.
[[nodiscard]] bool standbys_suffice(const Contact& contact, const model::Replication& replication);

/// Whether a standby that is promoted now would have too few standbys to go on without a quorum.
/// While the watchdogs elect a leader, its guard would then stop it at once.
[[nodiscard]] bool successor_needs_quorum(const model::Observation& seen,
                                          const model::Replication& replication);

/// The sign that a failover is replacing that primary right now, or empty: it holds its lock on a
/// frozen standby that followed this primary, directly or through another standby. The second needs
/// the primary's timeline, from its server or from its data directory.
[[nodiscard]] std::string failover_against(const std::string& primary,
                                           const model::Observation& seen);

/// A running server, as its guard sees it.
struct VitalSigns {
  std::int64_t silent_ms = 0;    ///< since it answered last; 0: it answers
  std::int64_t isolated_ms = 0;  ///< for how long it has been replaceable; 0: it is not
  bool was_primary = false;      ///< when it answered last
  bool found = true;             ///< a standby has connected since the start, or none is needed
  /// Its postmaster is neither suspended nor waiting for a disk, so the fault may be in our way of
  /// asking.
  bool may_serve = false;
  std::int64_t wal_still_ms = 0;  ///< while it is silent: since it last wrote WAL
};

/// How long the guard waits before it acts.
struct GuardLimits {
  std::int64_t silence_ms = 0;      ///< for a server that takes connections and does not answer
  std::int64_t isolation_ms = 0;    ///< for a primary that may be replaced
  std::int64_t to_be_found_ms = 0;  ///< the same, before any standby has connected
};

enum class VitalAction : std::uint8_t {
  nothing,
  end,    ///< stop it at once; it then counts as crashed
  fence,  ///< stop it at once, and keep it down until the primary is known
};

struct VitalDecision {
  VitalAction action = VitalAction::nothing;
  std::string reason;

  bool operator==(const VitalDecision&) const = default;
};

/// Whether the guard must stop a running primary. A standby that hangs does no harm. A synchronous
/// primary gets more time until its first standby connects: it acknowledges nothing before that,
/// and after a power cut it would otherwise stop itself again and again.
[[nodiscard]] VitalDecision decide_vital(const VitalSigns& signs, const GuardLimits& patience);

}  // namespace pgmahout::decide
