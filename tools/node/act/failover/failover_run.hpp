#pragma once

#include <optional>
#include <set>

#include "decide/failover.hpp"
#include "node/act/failover/certificate.hpp"
#include "node/act/failover/failover.hpp"
#include "node/act/failover/lock.hpp"
#include "node/act/failover/silence.hpp"
#include "node/act/fence.hpp"
#include "node/act/journal.hpp"
#include "node/decide/election.hpp"
#include "plan/plan.hpp"
#include "settings/timers.hpp"

namespace pgmahout::act {

/// One run of a failover: its sequence, and the steps of its plans.
class FailoverRun {
 public:
  FailoverRun(const Context& context, const decide::PgpoolCall& call,
              const settings::Timers& timers);

  [[nodiscard]] model::Result<void> go(const MayReplace& may_replace);

 private:
  [[nodiscard]] model::Observation look() const;
  [[nodiscard]] model::Observation observe_locked() const;
  void look_and_decide();
  void wait_for_those_that_start();
  [[nodiscard]] bool is_waited_for(const model::NodeState& each) const;
  [[nodiscard]] model::NodeState as_it_followed(model::NodeState state) const;
  [[nodiscard]] decide::FailoverDecision decide(const model::Observation& seen) const;
  [[nodiscard]] model::Result<bool> is_done_already();
  [[nodiscard]] model::Error refusal(const std::string& reason) const;
  [[nodiscard]] model::Result<void> replace();
  [[nodiscard]] model::Result<void> elect_and_promote();
  void drop(const model::Error& error);
  [[nodiscard]] decide::Election elect(const model::Observation& frozen) const;
  [[nodiscard]] std::string why_not(const decide::Election& election,
                                    const model::Observation& frozen) const;
  void give_up();
  [[nodiscard]] model::Result<void> refuse(const std::string& reason);

  [[nodiscard]] model::Result<void> carry_out(const plan::Plan& plan);
  [[nodiscard]] model::Result<void> perform(const plan::Step& step);
  void tell(const plan::Step& step, const model::Result<void>& result) const;
  [[nodiscard]] model::Result<void> freeze_one(int id);
  [[nodiscard]] model::Result<void> repoint_locked(const Context& context, int id,
                                                   const model::Node& primary) const;
  [[nodiscard]] model::Result<void> fence_lost();
  [[nodiscard]] bool fence_otherwise(const model::Node& lost, const nlohmann::json& request) const;
  [[nodiscard]] model::Result<void> release_lost();
  [[nodiscard]] std::set<int> silent_hosts() const;
  [[nodiscard]] bool came_up(const model::Node& silent) const;
  [[nodiscard]] bool stays_down(const model::Node& lost) const;
  [[nodiscard]] bool is_host_gone() const;
  [[nodiscard]] bool is_powerless() const;
  [[nodiscard]] ports::Duration until_silent() const;
  [[nodiscard]] ports::Duration to_reach() const;
  [[nodiscard]] model::Result<void> wait_until_silent();
  [[nodiscard]] model::Result<void> promote_winner(int id);
  void let_others_follow();
  [[nodiscard]] model::Result<void> follow_winner(int id) const;
  void freeze_again();
  [[nodiscard]] model::Result<void> settle(int id);

  [[nodiscard]] const model::Node& node(int id) const;
  [[nodiscard]] const model::Node& followed_by(int standby) const;
  void certify(const decide::Election& election, int winner) const;
  [[nodiscard]] Certificate certificate(const decide::Election& election, int winner) const;

  const Context& context_;
  const decide::PgpoolCall& call_;
  const settings::Timers& timers_;
  ports::Duration to_be_seen_;  ///< a node's time to answer, as short as Pgpool-II's
  Journal journal_;
  Silence silence_;
  ports::TimePoint began_;
  model::Observation seen_;
  ports::TimePoint looked_;
  decide::FailoverDecision decision_;
  FailoverLock lock_;
  std::set<int> dropped_;  ///< standbys that could not be promoted
  std::set<int> frozen_;
  std::set<int> unfrozen_;   ///< standbys that could not be frozen
  std::set<int> following_;  ///< standbys that follow the winner already
  std::optional<model::WalPosition> old_primary_end_;
  /// The new primary's history, once it has answered.
  std::optional<model::TimelineHistory> new_way_;
  bool secured_ = false;          ///< at least some standbys may be frozen
  bool may_be_let_back_ = false;  ///< this failover was the first to fence the lost node
  bool is_fenced_ = false;        ///< this failover has stopped the lost node
  int winner_ = -1;
};

}  // namespace pgmahout::act
