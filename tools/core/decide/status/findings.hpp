#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "decide/status/evidence.hpp"
#include "decide/status/status.hpp"

namespace pgmahout::decide {

/// Every problem that the nodes' reports show, the worst first. Each has a row in the rule book.
[[nodiscard]] std::vector<model::Finding> status_findings(const Evidence& evidence,
                                                          const StatusLimits& limits);

/// Why a standby that answers does not stream, judging by the servers' reports alone.
enum class NotStreaming : std::uint8_t {
  frozen,         ///< it follows no node, as during a failover while the standbys are compared
  diverged,       ///< it has WAL that the primary lacks
  follows_other,  ///< it follows another node, or a host outside the cluster
  unconnected,    ///< it follows the primary, but is not in its pg_stat_replication
  not_ready,      ///< the primary shows it in a state other than streaming
};

/// Only for a node with the finding standby.not_streaming.
[[nodiscard]] NotStreaming why_not_streaming(const Evidence& evidence, const model::Node& node);

/// The latest test restore of any node, or null.
[[nodiscard]] const model::TestRestoreNote* newest_test_restore(const Evidence& evidence);

/// The backup note of the node on which `time` is latest; null if no node has a note.
[[nodiscard]] const model::BackupNote* newest_note(const Evidence& evidence,
                                                   std::string model::BackupNote::* time);

/// The reports, with the second repository's notes in the place of the first's.
[[nodiscard]] model::Reports of_second_repository(model::Reports reports);

}  // namespace pgmahout::decide
