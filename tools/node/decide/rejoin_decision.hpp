#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "model/cluster.hpp"
#include "model/control_data.hpp"
#include "model/node_state.hpp"

namespace pgmahout::decide {

/// The observed state of the node that is to become a standby, and of the primary.
struct RejoinFacts {
  bool other_files = false;           ///< the data directory holds files, but no database cluster
  bool postmaster_runs = false;       ///< whether it answers or not
  bool unused_copy = false;           ///< backup_label exists: no server has started from this copy
  bool rewind_cut_off = false;        ///< a rewind began in this data directory and did not end
  bool rewind_failed = false;         ///< a rewind has just failed
  bool gives_way = false;             ///< Fence::gives_way: its data may be another cluster's
  bool failed_after_restore = false;  ///< it gave way to a restore, and has not managed to follow
  bool wal_is_gone = false;           ///< the primary lacks the WAL that this node needs
  bool went_back = false;             ///< as a primary it lost WAL that it had sent
  bool is_stuck = false;              ///< Fence::is_stuck
  bool is_unreadable = false;         ///< a database cluster without a usable control file
  bool is_delayed = false;            ///< by the inventory
  std::optional<model::ControlData> control;  ///< nothing: there is no database cluster
  std::optional<model::ServerState> server;   ///< the running server's answer
  model::WalPosition end;                     ///< the end of the WAL in the data directory
  model::TimelineHistory history;             ///< of that end's timeline
  std::string primary_name;
  std::string primary_host;
  int primary_port = 0;
  model::ServerState primary;  ///< asked after the node itself was
  /// See keeps_its_standbys(). If true, a newer timeline on this node is a promotion by hand.
  bool primary_keeps_its_standbys = false;
  model::Rejoin policy = model::Rejoin::clone;
};

/// The step that makes the node a standby of the primary.
enum class RejoinAction : std::uint8_t {
  nothing,  ///< it streams already
  repoint,  ///< point the running standby at the primary
  start,    ///< point the stopped standby at the primary, and start it
  fence,    ///< stop it, because it accepts writes; then decide again
  trim,     ///< remove the diverged WAL that a delayed standby has not replayed yet
  rewind,   ///< undo its diverged WAL with pg_rewind
  clone,    ///< copy it afresh
};

struct RejoinDecision {
  RejoinAction action = RejoinAction::nothing;
  std::string reason;

  bool operator==(const RejoinDecision&) const = default;
};

/// The next step, or an error of kind refused with a way out. It refuses to touch:
/// - another cluster's data;
/// - a node on a newer timeline than the primary, unless the primary keeps its standbys;
/// - a standby with more WAL than the primary on their common timeline;
/// - one of two primaries on the same timeline, when nothing shows which is right.
[[nodiscard]] model::Result<RejoinDecision> decide_rejoin(const RejoinFacts& facts);

/// Whether a copy must keep the old data directory: the node is stuck, so its WAL may be
/// unreadable, and its files do not show that the primary has all of it.
[[nodiscard]] bool may_hold_only_copy(const RejoinFacts& facts);

/// The name of an action, as it stands in answers and journals: "nothing", "repoint" ...
[[nodiscard]] std::string to_string(RejoinAction action);

}  // namespace pgmahout::decide
