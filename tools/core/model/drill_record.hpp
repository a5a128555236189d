#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/error.hpp"
#include "model/exit_code.hpp"

// Times are milliseconds since the start of the round, by the clock of the machine that runs the
// drill. The times of steps count from the injected fault.
namespace pgmahout::model {

/// The fault that a drill injects.
enum class DrillScenario : std::uint8_t { crash, power, partition, leader, switchover };

/// The outcome of writing one number.
enum class WriteOutcome : std::uint8_t {
  acknowledged,  ///< the cluster confirmed the commit
  refused,       ///< rejected, or no connection: certainly not written
  unknown,       ///< sent, but without a reliable answer
};

/// One write of the ledger. A failed connection attempt has the number 0.
struct LedgerEntry {
  std::int64_t number = 0;
  std::int64_t sent_ms = 0;
  std::int64_t ended_ms = 0;
  WriteOutcome outcome = WriteOutcome::unknown;

  bool operator==(const LedgerEntry&) const = default;
};

/// The role of a node's server, as its agent sees it.
enum class SeenRole : std::uint8_t {
  down,     ///< it does not answer
  standby,  ///< in recovery
  primary,  ///< not in recovery
  unknown,  ///< the agent itself does not answer
};

/// One poll of one node, timed by the arrival of its answer.
struct NodeSample {
  int node = 0;  ///< its id
  std::int64_t at_ms = 0;
  SeenRole role = SeenRole::down;
  bool streams = false;    ///< a standby that receives WAL
  bool holds_vip = false;  ///< the node has the virtual IP

  bool operator==(const NodeSample&) const = default;
};

/// A transaction committed on a node's own server. This is the drill's test for "writable".
struct NodeCommit {
  int node = 0;
  std::int64_t begun_ms = 0;  ///< arrival time minus the duration that the node reports
  std::int64_t ended_ms = 0;
  std::uint32_t timeline = 0;

  bool operator==(const NodeCommit&) const = default;
};

/// Everything that was seen and done in one round.
struct DrillRecord {
  std::vector<std::string> nodes;  ///< by id
  int broken = 0;                  ///< the node that the fault hit
  int primary = 0;                 ///< the primary before the fault
  int vip_holder = -1;             ///< holder of the virtual IP before the fault; -1: none
  std::int64_t broke_ms = 0;
  std::optional<std::int64_t>
      fault_removed_ms;                    ///< when the fault was removed; nullopt: not needed
  std::optional<std::int64_t> healthy_ms;  ///< when the cluster was healthy again; nullopt: never
  std::int64_t ended_ms = 0;
  std::vector<LedgerEntry> ledger;
  std::vector<NodeSample> samples;
  std::vector<NodeCommit> commits;
  std::vector<std::string> without_rows;  ///< a witness has none, and a delayed standby not yet
};

/// The ledger rows on one node. Ranges are inclusive and sorted.
struct LedgerRows {
  struct Range {
    std::int64_t from = 0;
    std::int64_t to = 0;

    bool operator==(const Range&) const = default;
  };
  std::vector<Range> numbers;
  std::vector<std::int64_t> doubled;  ///< present more than once

  bool operator==(const LedgerRows&) const = default;
};

/// The period without an acknowledged write around the fault.
struct DrillGap {
  std::int64_t from_ms = 0;
  std::int64_t to_ms = 0;
  bool open = false;  ///< no acknowledgement ended it

  [[nodiscard]] std::int64_t length_ms() const { return to_ms - from_ms; }
  bool operator==(const DrillGap&) const = default;
};

/// An event that a round waits for. Its time counts from the fault.
struct DrillStep {
  std::string id;    ///< stable, "first_acknowledged"
  std::string what;  ///< for people
  std::optional<std::int64_t> at_ms;

  bool operator==(const DrillStep&) const = default;
};

/// A period without a change of state.
struct DrillSpan {
  std::int64_t from_ms = 0;
  std::int64_t to_ms = 0;
  SeenRole role = SeenRole::unknown;

  bool operator==(const DrillSpan&) const = default;
};

/// The states of one node during the round.
struct DrillLane {
  std::string node;
  std::vector<DrillSpan> roles;
  std::vector<DrillSpan> vip;  ///< when it had the virtual IP

  bool operator==(const DrillLane&) const = default;
};

/// Acknowledged numbers that are missing on a node.
struct LostOnNode {
  std::string node;
  std::vector<std::int64_t> numbers;

  bool operator==(const LostOnNode&) const = default;
};

/// The evaluation of one round.
struct DrillRound {
  int number = 1;
  std::string broken;    ///< the node that the fault hit
  std::string broke_at;  ///< time of the fault, by the controller's clock
  std::string primary_before;
  std::string primary_after;  ///< empty: none or unknown
  std::int64_t broke_ms = 0;
  std::optional<std::int64_t> fault_removed_ms;
  std::int64_t ended_ms = 0;
  DrillGap gap;
  std::int64_t acknowledged = 0;
  std::int64_t refused = 0;
  std::int64_t unknown = 0;
  std::vector<LostOnNode> lost;       ///< nodes that lack nothing are left out
  std::vector<std::int64_t> doubled;  ///< present more than once, on any node
  std::int64_t two_writers = 0;       ///< commits made while another node was writable
  std::vector<DrillStep> steps;
  bool healthy = false;              ///< the cluster has fully recovered
  std::vector<std::string> remarks;  ///< for the user
  std::vector<DrillLane> lanes;
  std::vector<std::int64_t> writes;  ///< acknowledged in each tenth of a second

  /// No write was lost or duplicated, only one node wrote at a time, and the cluster recovered.
  [[nodiscard]] bool has_passed() const {
    return healthy && !gap.open && lost.empty() && doubled.empty() && two_writers == 0;
  }
};

/// Minimum, median and maximum over several rounds, in milliseconds.
struct DrillStatistic {
  std::string id;
  std::string what;
  int rounds = 0;  ///< in which it was seen
  std::int64_t least = 0;
  std::int64_t median = 0;
  std::int64_t most = 0;

  bool operator==(const DrillStatistic&) const = default;
};

/// A whole drill.
struct DrillReport {
  std::string cluster;
  DrillScenario scenario = DrillScenario::crash;
  std::string at;  ///< when it began, for people: "2026-03-01T12:00:00Z"
  int wanted = 1;  ///< rounds that were asked for
  std::vector<DrillRound> rounds;
  std::vector<DrillStatistic> statistics;
  std::optional<Error> error;  ///< why it ended early
};

/// The figures of an earlier report, for comparison.
struct DrillFigures {
  std::string cluster;
  std::string scenario;
  std::string at;
  int rounds = 0;
  std::int64_t lost = 0;
  std::int64_t doubled = 0;
  std::int64_t two_writers = 0;
  std::vector<DrillStatistic> statistics;
};

/// "crash", "power", "partition", "leader", "switchover".
[[nodiscard]] std::string_view to_string(DrillScenario scenario);

/// "down", "standby", "primary", "unknown".
[[nodiscard]] std::string_view to_string(SeenRole role);

/// 0: every round passed; 8: interrupted; 4: refused before any fault was injected; else 1.
[[nodiscard]] ExitCode exit_code(const DrillReport& report);

/// The count of distinct numbers that are missing on at least one node.
[[nodiscard]] std::int64_t lost_numbers(const DrillRound& round);

}  // namespace pgmahout::model
