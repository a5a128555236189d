#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/loss.hpp"
#include "model/node_state.hpp"
#include "model/replication.hpp"

namespace pgmahout::decide {

/// The facts of an election. The standbys are observed after their freeze: otherwise a half-dead
/// primary could feed one of them during the comparison.
struct ElectionQuestion {
  const model::Observation& frozen;
  int lost_id = -1;      ///< the old primary
  int proposed_id = -1;  ///< wins among equals; an administrator names a node this way
  model::Replication replication;
  /// The end of the old primary's WAL, if it reported a clean shutdown.
  std::optional<model::WalPosition> old_primary_end;
  bool is_wish = false;  ///< the proposed standby wins even if it has more to replay
};

/// A standby that cannot be promoted, and why.
struct Excluded {
  int id = -1;
  std::string reason;

  bool operator==(const Excluded&) const = default;
};

struct Election {
  bool promote = false;  ///< false: `reason` says why no standby is promoted
  std::string reason;
  std::vector<int> candidates;  ///< ids, the best first
  std::vector<Excluded> excluded;
  model::LossVerdict verdict;
  bool has_all_wal = false;  ///< the best has the old primary's shutdown checkpoint

  bool lacks_wal =
      false;  ///< the best must replay the witness's WAL first, for the verdict to hold
  bool operator==(const Election&) const = default;
};

/// Elects by lineage first and by WAL second.
/// - A standby whose WAL went past the fork of the newest timeline is out, however much it has.
/// - Among standbys with the same WAL, one with far more of it to replay comes last.
/// - A standby that still receives WAL counts as silent.
/// - The witness counts as a standby, and is no candidate. A node that never leads does not count.
/// - A standby that sorts text differently loses among equals, and wins only if a person names it.
/// - Two newest timelines without a common history end the election.
[[nodiscard]] Election elect(const ElectionQuestion& question);

/// Why that standby, which sorts text differently, is not promoted, and how a person can do it.
[[nodiscard]] std::string needs_consent(const std::string& node);

/// Whether the best standby may lack an acknowledged commit. R of N standbys answered, and W
/// confirmed each commit. If R + W > N, one of the R confirmed each, so the best of them has all.
[[nodiscard]] model::LossVerdict judge_loss(const ElectionQuestion& question,
                                            const model::WalPosition& best, int answered);

/// An election with a winner, and what the failover knows about the nodes that took no part.
struct VetoQuestion {
  const Election& election;
  /// Before the freeze. Without proof, it includes the agents' reports on stopped servers.
  model::Observation before;
  const model::Observation& frozen;
  int lost_id = -1;
  model::Replication replication;
  std::set<int> silent_hosts;
  std::set<int> unfrozen;    ///< standbys that could not be frozen
  std::string just_started;  ///< a node that was down at first and is coming up
  bool lost_is_fenced = false;
  bool lost_was_fenced_before = false;  ///< by an earlier failover or by its guard
  std::set<int> dropped;  ///< candidates that this failover is sure not to have promoted
};

/// Whether a proven failover can leave out the winner of the one before. Both would then take the
/// same timeline, and nothing could tell their WAL apart. So each stores its claim on the standbys
/// before it promotes. With two standbys the two always share the winner.
[[nodiscard]] bool needs_claims(int standbys, const model::Replication& replication);

/// A node that may have begun the timeline which the winner would begin, or null.
[[nodiscard]] const model::NodeState* open_claim(const VetoQuestion& question);

/// Why the winner must not be promoted, or empty. These rules keep a second primary out where the
/// confirmations cannot.
[[nodiscard]] std::string veto(const VetoQuestion& question);

}  // namespace pgmahout::decide
