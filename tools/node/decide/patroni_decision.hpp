#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/loss.hpp"
#include "model/node_state.hpp"

namespace pgmahout::decide {

// The guard's rules beside Patroni. Patroni elects; these give it a hint and ask it for a proof.

/// The guard gathers these facts when the leader's host stops answering.
struct LeaseQuestion {
  const model::Observation& seen;
  std::string leader;
  bool host_answers = false;  ///< a connection was accepted or refused there
  bool paused = false;
  bool renewed = false;         ///< the leader has renewed its lease in its last loop
  std::int64_t hearing_ms = 0;  ///< a living primary is heard at least this often
};

/// Whether the leader's lease ends before its time. A mistake costs nothing: a living leader takes
/// the key again, and a successor must pass decide_promotion().
[[nodiscard]] bool lease_ends_early(const LeaseQuestion& question);

/// Patroni's promise: among any `needed` of these nodes one has every acknowledged commit.
struct Voters {
  std::vector<std::string> names;
  int needed = 0;
};

/// The timelines of the last leader. Only WAL on them can have been acknowledged and not given up.
struct Line {
  model::TimelineHistory history;
  /// Its gate has opened: one more timeline may begin here or later.
  std::optional<model::Lsn> opened_at;
};

/// The state in which a node that has won the leader's key asks to be promoted.
struct PromotionQuestion {
  const model::Observation& seen;
  const model::Observation& before;  ///< a quarter of a second or more earlier; no nodes: none yet
  int self = 0;
  std::optional<Voters> voters;  ///< nothing: the primary acknowledged commits by itself
  bool may_lose = false;         ///< the inventory or a person allows a promotion without proof
  bool all_known = false;        ///< every server answers, or its host says that it is stopped
  bool waited = false;           ///< a primary that is cut off has stopped itself by now
  std::optional<Line> line;      ///< nothing: every timeline counts
  bool is_wish = false;          ///< a person has named this node, so it may sort text differently
};

enum class Promotion : std::uint8_t { open, wait, give_way };

struct PromotionDecision {
  Promotion action = Promotion::wait;
  model::LossVerdict verdict;  ///< its reason also explains the other two actions
  std::string better;          ///< the standby to which it gives way
};

/// Opens when this node is frozen, enough voters have left the old primary, and none of them has
/// more WAL. The old primary can then acknowledge nothing more, and no commit is missing here.
/// Patroni's own votes do not prove that: its standbys go on confirming commits after they voted.
[[nodiscard]] PromotionDecision decide_promotion(const PromotionQuestion& question);

/// Whether this standby receives from that node or from nobody, and is told to stay so.
[[nodiscard]] bool has_left_for(const model::ServerState& standby, const std::string& successor);

/// If that standby is not sound, or has far more to replay: a sound one with the same WAL, or more.
/// Otherwise empty.
[[nodiscard]] std::string sounder_candidate(const model::Observation& seen, int self);

}  // namespace pgmahout::decide
