#pragma once

#include <cstdint>

// A node climbs this ladder while its server does not work as a standby. The rejoin repoints and
// rewinds. This ladder acts when that, or anything else, has stopped making progress.

namespace pgmahout::decide {

/// How a server that is not the primary answers its own node.
enum class OwnAnswer : std::uint8_t {
  stopped,
  silent,   ///< it is starting, or hangs
  fails,    ///< every login ends with an error that is not about the role
  answers,  ///< but it does not stream, or its replay stands still
  damaged,  ///< it streams and replays, and has seen a damaged page
};

struct StandbyQuestion {
  OwnAnswer answer = OwnAnswer::stopped;
  std::int64_t still_ms =
      0;           ///< since anything moved: WAL, replay, or the replaying process's work
  int starts = 0;  ///< of the server, since it last worked
  bool is_beyond_restart = false;  ///< it is damaged, or the WAL that it needs is
  bool was_restarted = false;
  bool was_copied = false;
  bool may_copy = false;     ///< by pgmahout_rejoin
  bool has_primary = false;  ///< another node is the present primary
  /// A failover made that primary, or its standbys confirm its commits. It has seen no damaged
  /// page, and admits this node for replication.
  bool has_source = false;
  bool others_confirm = false;  ///< commits go on without this node
};

enum class StandbyStep : std::uint8_t {
  wait,
  restart,
  copy,
  give_up,  ///< the ladder has no further rung, and a person is needed
};

[[nodiscard]] StandbyStep decide_standby(const StandbyQuestion& question);

}  // namespace pgmahout::decide
