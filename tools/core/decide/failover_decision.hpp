#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "model/error.hpp"
#include "model/node_state.hpp"
#include "model/replication.hpp"

namespace pgmahout::decide {

/// The arguments of Pgpool-II's failover and follow commands. They are its view, which may be
/// wrong.
struct PgpoolCall {
  int node_id = -1;         ///< %d: the node that is lost, or is to follow
  std::string host;         ///< %h
  int new_main_id = -1;     ///< %m: failover: its proposal; follow_primary: the new primary
  int old_primary_id = -1;  ///< %P
  bool is_wish = false;     ///< the proposal is a person's, not Pgpool-II's
};

enum class FailoverAction : std::uint8_t {
  nothing,  ///< there is a primary, or the lost node was a standby
  wait,     ///< a primary may be alive out of sight, or a promotion is under way
  replace,  ///< make sure that the lost node writes no more, then elect
};

struct FailoverDecision {
  FailoverAction action = FailoverAction::nothing;
  std::string reason;
  int present_primary = -1;          ///< with `nothing`: the primary, or -1
  bool old_primary_answers = false;  ///< it still accepts writes: a planned change

  bool operator==(const FailoverDecision&) const = default;
};

/// Whether the lost node is to be replaced as primary, by the nodes' own answers. A standby that
/// heard a silent node less than `fresh_ms` ago shows that this node lives.
[[nodiscard]] FailoverDecision decide_failover(const PgpoolCall& call,
                                               const model::Observation& observation,
                                               const model::Replication& replication,
                                               std::int64_t fresh_ms);

/// Why this node must not promote, or empty. Without required durability, the smaller part of a
/// partitioned network could promote beside the primary of the larger part.
[[nodiscard]] std::string too_few_hosts(const model::Replication& replication,
                                        std::size_t silent_hosts, std::size_t nodes);

/// Whether no standby answers, or too few for the proof that required durability needs.
[[nodiscard]] bool too_few_standbys(const model::Observation& seen, int lost_id,
                                    const model::Replication& replication);
[[nodiscard]] bool too_few_standbys(int answered, int others,
                                    const model::Replication& replication);

/// Whether so many standbys are frozen that a living old primary can acknowledge no commit. Never
/// true of a primary that may go on without standbys.
[[nodiscard]] bool is_powerless(int frozen, int others, const model::Replication& replication);

/// Whether standbys follow this node and no other. Then it was the last to be promoted.
[[nodiscard]] bool is_followed_alone(const model::Observation& observation, int id);

/// A silent node, and a standby that heard it less than `fresh_ms` ago.
struct HeardElsewhere {
  const model::NodeState* silent = nullptr;
  const model::NodeState* standby = nullptr;
};

/// The first such pair.
[[nodiscard]] std::optional<HeardElsewhere> heard_elsewhere(const model::Observation& observation,
                                                            std::int64_t fresh_ms);

/// The silent node that is followed on the newest timeline, or null. It was the last to be
/// promoted, whatever Pgpool-II's view is.
[[nodiscard]] const model::NodeState* silent_and_followed(const model::Observation& observation);

/// A standby whose promotion is under way, or null. A promotion cannot be taken back, so a second
/// one would make two primaries.
[[nodiscard]] const model::NodeState* being_promoted(const model::Observation& observation,
                                                     int lost_id);

/// A writer, other than the lost node, that is on no older timeline than any standby; or null.
/// Unless it is the rightful primary it was promoted by hand, and the next promotion would take its
/// timeline number again.
[[nodiscard]] const model::NodeState* writer_beside(const model::Observation& observation,
                                                    int lost_id);

/// Whether a failover has locked or frozen this server, or is promoting it.
[[nodiscard]] bool is_part_of_failover(const model::ServerState& server);

/// Refuses unless `from` is still the primary and no failover is in progress. The primary may have
/// changed since the caller checked.
[[nodiscard]] model::Result<void> may_step_down(const std::string& from,
                                                const model::Observation& seen,
                                                const model::Replication& replication);

/// Why counting standbys proves nothing, or empty.
[[nodiscard]] std::string committed_alone(const model::Observation& seen);

}  // namespace pgmahout::decide
