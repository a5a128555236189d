#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/error.hpp"
#include "model/exit_code.hpp"
#include "model/loss.hpp"
#include "model/wal_position.hpp"

namespace pgmahout::model {

/// The origin of a journal entry: node, time and operation. Timestamps sort chronologically as text
/// ("2026-03-01T12:00:00.123Z").
struct JournalPlace {
  std::string node;
  std::string at;
  std::string operation_id;

  bool operator==(const JournalPlace&) const = default;
};

/// The record of a failover. An optional field is empty if the failover did not know it.
struct RecordedFailover {
  JournalPlace place;
  std::string from;
  std::string to;
  std::string why;
  Loss loss = Loss::unknown;
  std::string proof;
  std::optional<Timeline> timeline;
  std::optional<TimelineSwitch> parent;  ///< the parent timeline and the fork position
  std::optional<std::int64_t>
      heard_ms_ago;                    ///< from last contact with the old primary to the start
  std::optional<std::int64_t> gap_ms;  ///< from that contact to the record
  std::optional<Timeline> gave_up;     ///< the timeline abandoned by a point-in-time restore
  std::string gave_up_of;              ///< the system identifier of that timeline

  bool operator==(const RecordedFailover&) const = default;
};

/// A failover that promoted a node, with or without a record.
struct NotedPromotion {
  JournalPlace place;
  std::string to;

  bool operator==(const NotedPromotion&) const = default;
};

/// A change of primary that a user asked for.
struct PlannedChange {
  JournalPlace place;
  Timeline timeline;                   ///< that it began; 0: this is the record of its start
  std::string asked_by;                ///< "user@host"; empty: unknown
  std::optional<std::int64_t> gap_ms;  ///< from before clients were held back
  bool operator==(const PlannedChange&) const = default;
};

/// Logical slots of the former primary that a new one did not have.
struct LostSlots {
  JournalPlace place;
  Timeline timeline;  ///< of the new primary
  std::vector<std::string> names;
  bool operator==(const LostSlots&) const = default;
};

/// A failover that promoted no node.
struct RefusedFailover {
  JournalPlace place;
  std::string reason;

  bool operator==(const RefusedFailover&) const = default;
};

/// WAL past a fork that a node discarded when it rejoined.
struct UndoneWal {
  JournalPlace place;
  Timeline timeline;  ///< the node's newest timeline
  Lsn from;           ///< the fork
  Lsn to;
  std::uint64_t bytes = 0;
  std::optional<std::uint64_t> transactions;  ///< nullopt: they could not be counted
  std::string kept;                           ///< the directory with a copy; empty: none
  std::uint64_t acknowledged = 0;  ///< of the transactions, those that standbys had confirmed

  bool operator==(const UndoneWal&) const = default;
};

/// A .history file on a node.
struct HistoryFile {
  TimelineHistory history;
  std::string written;  ///< when the file was written there
  bool undone = false;  ///< it was renamed, because the timeline was undone

  bool operator==(const HistoryFile&) const = default;
};

/// The timeline and role of a server that answers.
struct ServerTimeline {
  Timeline timeline;
  bool in_recovery = false;
  bool elected = false;  ///< its timeline was created by a failover or by initdb

  bool operator==(const ServerTimeline&) const = default;
};

/// The history that one node has recorded.
struct NodeHistory {
  std::vector<RecordedFailover> failovers;
  std::vector<NotedPromotion> promotions;
  std::vector<RefusedFailover> refusals;
  std::vector<UndoneWal> undone;
  std::vector<HistoryFile> files;
  std::optional<ServerTimeline> server;
  std::string since;                ///< time of the oldest entry read; empty: none
  bool complete = false;            ///< the journal starts at `since`: no older entry was discarded
  std::int64_t not_understood = 0;  ///< lines and files that are torn or of another version
  std::vector<PlannedChange> planned;
  std::vector<LostSlots> lost_slots;

  bool operator==(const NodeHistory&) const = default;
};

/// The history or the error of each node that was asked, by name.
using NodeHistories = std::map<std::string, Result<NodeHistory>>;

/// How a timeline began.
enum class TimelineOrigin : std::uint8_t {
  initdb,
  failover,
  by_hand,  ///< a standby was promoted without pgmahout
  unknown,  ///< no record was found, but one may be on an unavailable node
  switchover,
  restore,
};

/// One timeline of the cluster, and the change of primary that began it.
struct TimelineChange {
  std::optional<Timeline> timeline;  ///< nullopt: recorded, but the number is unknown
  std::optional<TimelineSwitch> parent;
  std::string began_at;  ///< empty: unknown
  TimelineOrigin origin = TimelineOrigin::unknown;
  bool present = false;    ///< the primary writes it now
  bool abandoned = false;  ///< the current timeline does not descend from it
  std::string from;        ///< the old primary; empty: unknown
  std::string to;          ///< the new primary; empty: unknown
  std::string why;
  std::optional<Loss> loss;  ///< from the record; nullopt: there is none
  std::string proof;
  std::optional<std::int64_t> heard_ms_ago;
  std::optional<std::int64_t> gap_ms;
  std::string operation_id;
  std::vector<UndoneWal> undone;        ///< WAL past the fork that nodes discarded
  int refused_before = 0;               ///< failovers refused since the previous change
  std::string last_refusal;             ///< the reason of the last one
  std::string asked_by;                 ///< of a switchover; empty: unknown
  std::vector<std::string> lost_slots;  ///< logical ones

  bool operator==(const TimelineChange&) const = default;
};

/// A node that was asked and did not answer.
struct SilentNode {
  std::string name;
  Error error;

  bool operator==(const SilentNode&) const = default;
};

/// The timelines of a cluster, oldest first.
struct ClusterHistory {
  std::string cluster;
  std::vector<TimelineChange> timelines;
  int refused_since = 0;  ///< failovers refused since the last change
  std::string last_refusal;
  std::vector<std::string> remarks;  ///< contradictions, and what could not be read
  std::vector<SilentNode> silent;

  bool operator==(const ClusterHistory&) const = default;
};

/// no_answer if any node did not answer, because the history may then be incomplete.
[[nodiscard]] inline ExitCode exit_code(const ClusterHistory& history) {
  return history.silent.empty() ? ExitCode::ok : ExitCode::no_answer;
}

}  // namespace pgmahout::model
