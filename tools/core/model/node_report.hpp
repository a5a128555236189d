#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/fence.hpp"
#include "model/inspection.hpp"
#include "model/node_state.hpp"
#include "model/pause.hpp"
#include "model/pgpool_view.hpp"
#include "model/service_state.hpp"
#include "model/way.hpp"

namespace pgmahout::model {

/// A standby as its primary sees it: one row of pg_stat_replication.
struct StandbyRow {
  std::string name;                       ///< application_name
  std::string state;                      ///< startup, catchup, streaming, backup, stopping
  std::string sync_state;                 ///< async, potential, sync, quorum
  std::optional<std::int64_t> lag_bytes;  ///< WAL written here and not yet replayed there
  std::optional<std::int64_t> lag_ms;     ///< from the flush here to the replay there; idle: none
  std::optional<std::int64_t> sent_lag_bytes;   ///< written here and not yet sent there
  std::optional<std::int64_t> write_lag_bytes;  ///< written here and not yet there
  std::optional<std::int64_t> flush_lag_bytes;  ///< written here and not yet on the disk there
};

/// A replication slot and what it costs.
struct SlotUse {
  std::string name;
  bool active = false;
  std::string wal_status;                      ///< reserved, extended, unreserved, lost
  std::optional<std::int64_t> retained_bytes;  ///< WAL that is kept for it
};

/// What a running server says of itself and of those that follow it.
struct ServerReport {
  ServerState state;
  std::string version;         ///< "15.8"
  bool replay_paused = false;  ///< somebody called pg_wal_replay_pause()
  std::optional<std::int64_t>
      replay_age_ms;              ///< of what is received and not replayed; caught up: 0
  std::string synchronous_names;  ///< synchronous_standby_names as it is in force
  std::vector<StandbyRow> standbys;
  std::vector<SlotUse> slots;
  std::vector<std::string> in_clear;  ///< "app from 10.0.0.7": clients that do not encrypt
};

/// The last change of primary that a node's journal tells of.
struct ChangeNote {
  std::string at;  ///< "2026-03-01T12:00:00.123Z"
  std::string from;
  std::string to;
  std::string loss;                    ///< none, unknown, certain
  std::optional<std::int64_t> gap_ms;  ///< that nobody was primary; nothing: nobody knows
};

/// How a node gets on with what it has to do for the backups.
struct BackupNote {
  std::string kind;           ///< of the last backup that it has seen; empty: none
  std::string ended;          ///< when that was whole
  std::string failing_since;  ///< it cannot make the one that is due; empty: it could, or need not
  std::string why;
  std::string wal_waits_since;  ///< WAL does not get there; empty: it does
  std::string why_it_waits;
  std::int64_t waiting_bytes = 0;
  std::string room_ends;  ///< when that WAL will have taken all its room; empty: nobody can tell
  bool dropped = false;   ///< it has, and some is deleted
  std::string surveyed;   ///< when this node last looked for missing WAL; empty: never
  std::string since;      ///< the earliest moment that one could restore to then
  std::string hole_from;  ///< of the last hole; empty: there was none
  std::string hole_to;    ///< empty: it lasts still
  std::string now;        ///< by the node's clock
};

/// The last time that a node brought data back for proof.
struct TrialNote {
  std::string at;      ///< when it ended
  std::string moment;  ///< that the data were of
  int seconds = 0;     ///< that it took
  std::string wrong;   ///< why they are no proof; empty: they were whole
};

/// The data of an earlier moment that a node has, to lead the cluster with.
struct GoingBack {
  std::string moment;
  bool ready = false;      ///< they are whole
  std::uint32_t left = 0;  ///< the timeline that this node led and gives up for them; 0: none
  std::string of;          ///< and the identifier of the data that it was of
};

/// What one node says when it is asked how it is. A part that could not be asked holds the reason.
struct NodeReport {
  std::string agent_version;
  bool postmaster = false;  ///< a server runs, whether it answers or not
  Result<ServerReport> server = std::unexpected(not_asked());
  std::optional<Fence> fence;
  std::optional<Pause> pause;    ///< of automatic failover
  std::vector<UnitState> units;  ///< PostgreSQL's, Pgpool-II's and the guard's
  bool holds_vip = false;
  Result<WatchdogView> watchdog = std::unexpected(not_asked());
  Result<Beliefs> beliefs = std::unexpected(not_asked());  ///< of the Pgpool-II of this node
  std::optional<ChangeNote> last_change;
  std::vector<Way> ways;  ///< to every node; none: nobody has tried them of late
  std::optional<std::int64_t> certificate_days;  ///< until PostgreSQL's ends; none: it has none
  std::optional<BackupNote> backup;              ///< none: the cluster has no place for backups
  std::optional<TrialNote> trial;                ///< none: it has made none
  std::optional<GoingBack> going_back;           ///< none: its data are the cluster's
  std::optional<int> pool_free;  ///< clients that Pgpool-II can still take; none: it does not run
  std::vector<std::string> keeps_out;           ///< why sshd here would not let the nodes' user in
  std::map<std::string, std::string> settings;  ///< see deployed_settings; older nodes report none
};

/// What every node said, at about one moment, by id.
struct Reports {
  std::vector<Result<NodeReport>> nodes;
};

}  // namespace pgmahout::model
