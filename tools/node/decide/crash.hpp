#pragma once

#include <cstdint>
#include <string>

#include "model/cluster.hpp"
#include "model/service_state.hpp"

namespace pgmahout::decide {

/// A node whose postmaster does not run, or recovers for longer than expected.
struct CrashQuestion {
  model::ServiceState service = model::ServiceState::stopped;
  bool fenced = false;
  bool isolated = false;  ///< it fenced itself because it was cut off
  bool released = false;  ///< the failover that fenced it has given up
  bool was_primary = false;
  model::Restart restart = model::Restart::first;
  bool has_room = true;         ///< its disks have room for the next WAL segment
  std::int64_t restart_ms = 0;  ///< the estimated time until it is up again
  bool replaceable = false;     ///< enough standbys answer to prove that a takeover loses nothing
  bool handed_over = false;     ///< Pgpool-II was asked to replace it, and its time is up
};

enum class CrashAction : std::uint8_t {
  leave,      ///< it was stopped on purpose, or an operation is at work on it
  start,      ///< through systemd, which runs the gate first
  hand_over,  ///< report the node as lost, ahead of Pgpool-II's health checks
};

struct CrashDecision {
  CrashAction action = CrashAction::leave;
  std::string reason;

  bool operator==(const CrashDecision&) const = default;
};

/// The downtime of a takeover on an ordinary machine. Only a restart with little WAL to replay is
/// quicker.
inline constexpr std::int64_t kTakeoverMs = 1000;

/// Whether a takeover may be quicker than a restart, so that it is worth asking the standbys.
[[nodiscard]] bool takeover_may_be_quicker(const CrashQuestion& question);

/// A standby is always restarted. A primary is restarted if the policy says so or that is quicker,
/// and its disks have room. With a full disk it would exit again (XLogFileInit in xlog.c,
/// CreateLockFile in miscinit.c), or come up, refuse writes and block a failover. A primary that
/// was handed over but not replaced is restarted too: a slow primary is better than none.
[[nodiscard]] CrashDecision decide_crash(const CrashQuestion& question);

}  // namespace pgmahout::decide
