#pragma once

#include <nlohmann/json_fwd.hpp>
#include <set>

#include "model/node_state.hpp"
#include "node/act/context.hpp"
#include "node/act/replication/failover_lock.hpp"

namespace pgmahout::act {

/// The standbys that one failover has locked, and what it has done to each. A witness has no lock
/// of its own: it stays frozen for as long as the one standby beside it is locked.
class LockedStandbys {
 public:
  /// `seen` is the failover's latest observation, and must outlive this object.
  LockedStandbys(const Context& context, int lost_id, const model::Observation& seen)
      : context_(context), lost_id_(lost_id), seen_(seen) {}

  /// Locks every standby that answers.
  [[nodiscard]] model::Result<void> lock();
  /// The session that holds the lock on that standby, or null.
  [[nodiscard]] ports::SqlSession* session(int id) const { return lock_.at(id); }
  /// Whether it is locked, and has failed neither its freeze nor a promotion.
  [[nodiscard]] bool takes_part(int id) const;

  /// The witness's answer to its freeze; nothing before that, or if it takes no part.
  [[nodiscard]] std::optional<model::ServerState> frozen_witness() const;

  /// Several standbys are frozen at once. So note_freeze() takes each result afterwards.
  [[nodiscard]] model::Result<void> freeze_one(int id);
  void note_freeze(int id, const model::Result<void>& result);
  [[nodiscard]] model::Result<void> unfreeze(int id) const;

  /// Promotes that standby to the timeline `claim`, and lets the others follow it. The standby
  /// keeps `record`, in case this failover ends before the promotion does.
  [[nodiscard]] model::Result<void> promote_winner(int id, model::Timeline claim,
                                                   const nlohmann::json& record);
  [[nodiscard]] model::Result<void> follow_winner(int id, int winner) const;
  /// Leaves that standby out of the next election, and freezes the winner's followers for it.
  void drop(int id);

  [[nodiscard]] int frozen_count() const { return static_cast<int>(frozen_.size()); }
  [[nodiscard]] const std::set<int>& unfrozen() const { return unfrozen_; }
  [[nodiscard]] const std::set<int>& dropped() const { return dropped_; }

 private:
  [[nodiscard]] const model::Node& node(int id) const { return context_.cluster.at(id); }
  [[nodiscard]] const model::Node& followed_by(int standby) const;
  [[nodiscard]] model::Result<void> repoint_locked(const Context& context, int id,
                                                   const model::Node& primary) const;
  [[nodiscard]] model::Result<void> freeze_witness(const model::Node& witness);
  void let_others_follow(int winner);

  const Context& context_;
  int lost_id_;
  const model::Observation& seen_;
  FailoverLock lock_;
  std::optional<model::ServerState> witness_;
  std::set<int> frozen_;
  std::set<int> unfrozen_;   ///< could not be frozen
  std::set<int> dropped_;    ///< could not be promoted
  std::set<int> following_;  ///< follow the winner already
};

}  // namespace pgmahout::act
