#pragma once

#include <string>
#include <vector>

#include "model/control_data.hpp"
#include "model/node_state.hpp"
#include "model/primary_record.hpp"
#include "model/replication.hpp"

// Which node is the primary. The gate, failover, rejoin, clone, backups, status, verify and the
// playbooks all ask here.
//
// The proofs use N for the number of standbys that can confirm a commit, a witness included, W for
// the number that confirm each one, and R for the number that a failover has frozen. Under strict
// replication a failover promotes only if R + W > N. So fewer than W standbys still follow a
// primary that a failover has replaced.

namespace pgmahout::decide {

/// Whether W standbys still follow this primary. Then no failover has replaced it, and a node on a
/// newer timeline was promoted by hand. False unless replication is strict.
[[nodiscard]] bool keeps_its_standbys(const model::NodeState& primary,
                                      const model::Observation& observation,
                                      const model::Replication& replication);

/// Whether W standbys confirmed this node's commits last. Frozen standbys count too, so this does
/// not prove that no other node was promoted. False unless replication is strict.
[[nodiscard]] bool was_confirmed_last(const model::NodeState& node,
                                      const model::Observation& observation,
                                      const model::Replication& replication);

/// Whether W standbys of another primary have WAL beyond the start of this node's timeline. Then
/// this node was promoted by hand, and may lack acknowledged commits. False unless replication is
/// strict.
[[nodiscard]] bool lacks_what_was_confirmed(const model::NodeState& node,
                                            const model::Observation& observation,
                                            const model::Replication& replication);

/// Whether another node is on a newer timeline than this one. False under strict replication, where
/// the standbys decide instead of the timeline.
[[nodiscard]] bool is_left_behind(const model::NodeState& node,
                                  const model::Observation& observation,
                                  const model::Replication& replication);

/// Whether this node accepts writes and is the rightful primary. It is not if:
/// - it lacks confirmed commits, and does not keep its standbys;
/// - another node is on a newer timeline, unless this node keeps its standbys and the other does
///   not;
/// - another writer, on an older timeline or on one of the same number, keeps its standbys and this
///   node does not.
[[nodiscard]] bool is_present_primary(const model::NodeState& node,
                                      const model::Observation& observation,
                                      const model::Replication& replication);

/// The first rightful primary other than the lost node, or null.
[[nodiscard]] const model::NodeState* present_primary(const model::Observation& observation,
                                                      const model::Replication& replication,
                                                      int lost_id = -1);

/// The node to copy data from: the only writer. Unless `wanted` names it, it must also be the
/// rightful primary, and no node may be silent.
[[nodiscard]] model::Result<std::string> sole_primary(const model::Observation& observation,
                                                      const model::Replication& replication,
                                                      const std::string& wanted);

/// Whether a stopped server last ran as primary, by its record and control file. False if it has
/// been recreated since, or has moved on to another node's timeline.
[[nodiscard]] bool was_primary(const model::PrimaryRecord& record,
                               const model::ControlData& control, bool is_fresh_copy);

/// The little that the playbooks know of a running server.
struct ServerSketch {
  std::string name;
  bool in_recovery = false;
  model::Timeline timeline;
  std::string follows;  ///< the writer that it streams from; empty: none
};

/// An observation for the rules above. It has no WAL positions, so only timelines and followers can
/// speak against a writer.
[[nodiscard]] model::Observation observation_of(const std::vector<ServerSketch>& servers);

/// The primary that a person has chosen over nodes that were lost, whatever those say when they
/// return; or null.
[[nodiscard]] const model::NodeState* survivor_in(const model::Observation& observation);

}  // namespace pgmahout::decide
