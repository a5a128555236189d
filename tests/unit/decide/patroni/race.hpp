#pragma once

#include <cstdint>
#include <functional>
#include <random>
#include <string>
#include <vector>

#include "node/decide/patroni_decision.hpp"

namespace pgmahout::test {

/// In Patroni's race a member answers with its WAL position, or with one of these constants.
inline constexpr int kSaysNothing = 0;
inline constexpr int kSaysPrimary = -1;

/// Patroni's rule for which member may take a free key when all members vote. The lab compares it
/// with the real Patroni through golden/race.txt.
[[nodiscard]] bool may_take_key(const std::vector<int>& answers, int self, int last_leader,
                                int quorum);

/// Servers under Patroni whose small steps happen in an order that a seed draws. It has no clock,
/// so nobody fences itself in time, and a lease may end at any step.
///
/// It takes this for granted: a gate opens only while its node holds the key, no two promotions
/// choose the same timeline, and all members stay voters.
class Race {
 public:
  using Gate = std::function<decide::PromotionDecision(const decide::PromotionQuestion&)>;

  struct Tally {
    int promotions = 0;
    int leases_ended = 0;
    bool lost = false;          ///< the newest primary lacks an acknowledged commit
    bool writes_again = false;  ///< after all faults have ended
  };

  Race(std::uint32_t seed, Gate gate);
  [[nodiscard]] Tally run();

 private:
  static constexpr int kNobody = -1;
  using Wal = std::vector<std::uint32_t>;  ///< the timeline of each record

  struct Member {
    int id = 0;
    bool up = true;
    bool primary = false;
    bool cut_off = false;  ///< from the candidates' questions and from etcd; its WAL may still flow
    int follows = 0;
    int sender = kNobody;
    Wal wal{1};
  };

  int below(int limit) { return static_cast<int>(random_() % static_cast<unsigned>(limit)); }
  Member& at(int id) { return members_.at(static_cast<std::size_t>(id)); }
  [[nodiscard]] int size() const { return static_cast<int>(members_.size()); }
  [[nodiscard]] static model::NodeState answer_of(const Member& member);

  void hurt(Member& member);
  void step(Member& member);
  void stream(Member& member);
  void loop_of_patroni(Member& member);
  void watch_lease();
  void look_at_gate(Member& member);
  void give_key(int holder);

  std::mt19937 random_;
  Gate gate_;
  std::vector<Member> members_;
  int confirmations_ = 1;
  int key_ = 0;
  int newest_ = 0;
  std::uint32_t timeline_ = 1;
  decide::Line line_{.history = {.timeline = {1}}};
  int recommended_ = kNobody;
  Wal acknowledged_;
  model::Observation seen_;
  model::Observation before_;
  Tally tally_;
};

}  // namespace pgmahout::test
