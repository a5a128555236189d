#pragma once

#include <algorithm>
#include <cstdint>
#include <string>

namespace pgmahout::model {

/// The result of a login and a commit at one port.
enum class Probe : std::uint8_t {
  passes,
  untested,  ///< our own role is kept out, or the port visibly serves others: clients may be fine
  declined,  ///< a limit or a setting of the server stands against it
  absent,    ///< nothing listens, or the server is starting or stopping
  waits,     ///< commits wait for standbys that confirm nothing
  silent,    ///< no answer in time
  fails,     ///< any other error
};

/// The latest probes of one port.
struct PortOutcome {
  Probe probe = Probe::passes;
  std::string reason;
  std::int64_t failing_ms = 0;    ///< since the first of the probes that did not pass began
  bool passes_elsewhere = false;  ///< while it fails: the same port of another node passes

  [[nodiscard]] bool passes() const { return probe == Probe::passes; }
  [[nodiscard]] bool is_failing() const { return !passes() && probe != Probe::untested; }
  /// It has failed for longer than a quick failover takes.
  [[nodiscard]] bool is_closed() const { return is_failing() && failing_ms >= kClosedAfterMs; }
  /// For a server that has only been watched for so long since the port counts as closed.
  void limit_to(std::int64_t closed_ms) {
    failing_ms = std::min(failing_ms, kClosedAfterMs + closed_ms);
  }

  static constexpr std::int64_t kClosedAfterMs = 6000;
};

/// All ports of one node. A port that the node lacks passes.
struct PortOutcomes {
  PortOutcome server;    ///< of its own PostgreSQL; on a standby only the login is tried
  PortOutcome handover;  ///< by which the other nodes' clients reach that server
  PortOutcome writes;    ///< of HAProxy
  PortOutcome reads;
  PortOutcome pooler;
  PortOutcome pgpool;
};

}  // namespace pgmahout::model
