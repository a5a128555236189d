#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/error.hpp"
#include "model/fence_record.hpp"
#include "model/link.hpp"
#include "model/node_state.hpp"
#include "model/pause_record.hpp"
#include "model/pgpool_view.hpp"
#include "model/service_state.hpp"
#include "model/two_sites.hpp"

namespace pgmahout::model {

/// The placeholder error for a part that was not queried.
[[nodiscard]] Error not_asked();

/// A systemd unit.
struct UnitState {
  std::string name;
  std::string active;        ///< systemctl is-active
  std::string enabled;       ///< systemctl is-enabled
  std::string before_start;  ///< ExecStartPre as systemd has read it, one command a line
};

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
  bool logical = false;
  bool failover = false;  ///< PostgreSQL may copy it to standbys
  /// It is or was such a copy; before 17: it has its snapshot. A physical one: it is a usable copy.
  bool synced = false;
  bool confirms = false;                         ///< its client counts as a synchronous standby
  std::optional<std::int64_t> xmin_age;          ///< transactions whose dead rows it keeps
  std::optional<std::int64_t> catalog_xmin_age;  ///< the same for the catalogs alone
};

/// What a running server reports about itself and its standbys.
struct ServerReport {
  ServerState state;
  std::string version;         ///< "15.8"
  bool replay_paused = false;  ///< by pg_wal_replay_pause()
  std::optional<std::int64_t>
      replay_age_ms;              ///< age of WAL received but not replayed; caught up: 0
  std::string synchronous_names;  ///< synchronous_standby_names as it is in force
  std::vector<StandbyRow> standbys;
  std::vector<SlotUse> slots;
  std::vector<std::string> in_clear;       ///< unencrypted clients: "app from 10.0.0.7"
  std::int64_t apply_delay_ms = 0;         ///< recovery_min_apply_delay
  std::vector<std::string> config_errors;  ///< that a reload would hit
  std::vector<std::string> unconfirmed;    ///< whose commits wait for no standby: "role app"
};

/// The last change of primary in a node's journal.
struct ChangeNote {
  std::string at;  ///< "2026-03-01T12:00:00.123Z"
  std::string from;
  std::string to;
  std::string loss;                    ///< none, unknown, certain
  std::optional<std::int64_t> gap_ms;  ///< time without a primary; nullopt: unknown
  std::string restored_to;             ///< the moment, if the change was a restore
};

/// The state of a node's backups and WAL archiving.
struct BackupNote {
  std::string kind;           ///< of the last backup that it has seen; empty: none
  std::string ended;          ///< when that backup completed
  std::string failing_since;  ///< since when the due backup fails; empty: it does not
  std::string why;
  std::string wal_waits_since;  ///< since when WAL cannot be archived; empty: it can
  std::string why_it_waits;
  std::int64_t waiting_bytes = 0;
  std::string room_ends;       ///< when the waiting WAL will reach its size limit; empty: unknown
  bool dropped = false;        ///< the limit was reached, and WAL was deleted
  std::string surveyed;        ///< when this node last checked for missing WAL; empty: never
  std::string since;           ///< the earliest possible restore target at that time
  std::string hole_from;       ///< start of the last WAL gap; empty: none
  std::string hole_to;         ///< empty: the gap is still open
  std::string cluster;         ///< the system identifier that the survey was about
  std::uint32_t timeline = 0;  ///< the highest that the repository has of it
  std::string now;             ///< by the node's clock
  std::string shortened;       ///< when backups on this node last gave way to its data
};

/// A node's last test restore.
struct TestRestoreNote {
  std::string at;      ///< when it ended
  std::string moment;  ///< the restore target
  int seconds = 0;     ///< its duration
  std::string wrong;   ///< why it failed; empty: it passed
};

/// A point-in-time restore on this node, from which the cluster will continue.
struct PendingRestore {
  std::string moment;
  bool ready = false;       ///< the restore is complete
  std::uint32_t left = 0;   ///< the timeline that this node abandons as primary; 0: none
  std::string of;           ///< the system identifier of that timeline
  bool may_lose = false;    ///< the present data need not reach the backups; not in reports
  std::string last_commit;  ///< of the restored data; not in reports
};

/// Something that a node's services could not do, or had to put back.
struct Trouble {
  std::string topic;  ///< one of the names below
  std::string what;
  std::string next;   ///< empty: the usual next step
  std::string since;  ///< by the node's clock
};

inline constexpr const char* kFailoverTrouble = "failover";
inline constexpr const char* kRejoinTrouble = "rejoin";
inline constexpr const char* kStartTrouble = "start";
inline constexpr const char* kDiskTrouble = "disk";
inline constexpr const char* kFullTrouble = "full";
inline constexpr const char* kFilesTrouble = "files";
inline constexpr const char* kSocketTrouble = "socket";
inline constexpr const char* kLoginsTrouble = "logins";
inline constexpr const char* kPutBackTrouble = "put-back";
inline constexpr const char* kDoorTrouble = "door";      ///< no commit at one of its client ports
inline constexpr const char* kServerTrouble = "server";  ///< no commit at its server's own port
inline constexpr const char* kReadersTrouble = "readers";
inline constexpr const char* kStaleTrouble = "stale";  ///< the age of a standby's rows
inline constexpr const char* kHandoverTrouble = "handover";
inline constexpr const char* kUntestedTrouble = "untested";
inline constexpr const char* kLockedTrouble = "locked";
inline constexpr const char* kClientsLockedTrouble = "clients-locked";
inline constexpr const char* kPagesTrouble = "pages";
inline constexpr const char* kStuckTrouble = "stuck";
inline constexpr const char* kKeptTrouble = "kept";
inline constexpr const char* kWorkTrouble = "work";  ///< none really: long work and its progress
inline constexpr const char* kRoomTrouble = "room";  ///< for a new copy
inline constexpr const char* kSmallPagesTrouble = "small-pages";
inline constexpr const char* kEntranceTrouble = "entrance";
inline constexpr const char* kLookupTrouble = "lookup";
inline constexpr const char* kSlotsTrouble = "slots";
inline constexpr const char* kWitnessTrouble = "witness";
inline constexpr const char* kSortingTrouble =
    "sorting";  ///< a standby's differs from the primary's
inline constexpr const char* kIndexesTrouble =
    "indexes";  ///< a primary's differs from its indexes'
inline constexpr const char* kRebootTrouble = "reboot";
inline constexpr const char* kAloneTrouble = "alone";  ///< names that primary
inline constexpr const char* kSurvivorTrouble = "survivor";
inline constexpr const char* kCommitGuardTrouble = "commit-guard";
inline constexpr const char* kNextStartTrouble = "next-start";  ///< why it would fail
inline constexpr const char* kRejectedTrouble = "rejected";     ///< why a start has failed
inline constexpr const char* kConnectionsTrouble = "connections";
inline constexpr const char* kInvalidIndexTrouble = "invalid-index";
inline constexpr const char* kUncomparedTrouble = "uncompared";  ///< its collations
inline constexpr const char* kLacksTrouble = "lacks";            ///< locales and libraries
inline constexpr const char* kWalPlaceTrouble = "wal-place";

/// One node's status report. A part that could not be queried holds the error.
struct NodeReport {
  std::string agent_version;
  bool postmaster = false;  ///< a server runs, whether it answers or not
  Result<ServerReport> server = std::unexpected(not_asked());
  std::optional<Fence> fence;
  std::optional<Pause> pause;    ///< of automatic failover
  std::vector<UnitState> units;  ///< those that a failover needs; for `verify` all
  bool holds_vip = false;        ///< or the address that a hook moves
  Result<WatchdogView> watchdog = std::unexpected(not_asked());
  Result<BackendViews> beliefs = std::unexpected(not_asked());  ///< the local Pgpool-II's view
  std::optional<ChangeNote> last_change;
  std::vector<Link> links;                       ///< to every node; empty: not checked recently
  std::optional<std::int64_t> certificate_days;  ///< until PostgreSQL's expires; none: it has none
  std::optional<BackupNote> backup;              ///< none: the cluster has no repository
  std::optional<TestRestoreNote> test_restore;   ///< none: no test restore yet
  std::optional<BackupNote> second_backup;       ///< the same two for the other repository
  std::optional<TestRestoreNote> second_test_restore;
  std::optional<PendingRestore> going_back;  ///< none: no restore in progress
  std::optional<int> pool_free;  ///< clients that Pgpool-II can still take; none: it does not run
  std::vector<std::string> keeps_out;           ///< why this sshd would reject the nodes' user
  std::map<std::string, std::string> settings;  ///< see deployed_settings
  bool rejects = false;                         ///< the server runs, and answers with an error
  std::vector<Trouble> troubles;
  bool ran_as_primary = false;  ///< by its control file; only of a server that runs and is silent
  std::optional<std::int64_t> takeover_ms;  ///< from a power loss to a standby without backlog
  std::optional<std::int64_t> replay_bytes_per_second;  ///< when it last had a backlog
  std::optional<SiteNote> site;                         ///< none: there is no other site

  /// Whether its site does not lead.
  [[nodiscard]] bool is_of_follower() const { return site && site->record; }
  /// Its note of that topic, or null.
  [[nodiscard]] const Trouble* trouble(std::string_view topic) const;
};

/// A snapshot of the reports of all nodes, by id.
struct Reports {
  std::vector<Result<NodeReport>> nodes;

  [[nodiscard]] const Result<NodeReport>& at(int id) const {
    return nodes.at(static_cast<std::size_t>(id));
  }
};

}  // namespace pgmahout::model
