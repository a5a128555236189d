#pragma once

#include <map>
#include <optional>
#include <string>

#include "model/node_state.hpp"
#include "node/act/context.hpp"
#include "node/act/records/last_observation.hpp"
#include "node/act/records/replay_speed.hpp"
#include "node/act/stopwatch.hpp"
#include "node/decide/isolation.hpp"
#include "node/ports/session_pool.hpp"
#include "settings/timers.hpp"

namespace pgmahout::act {

/// Whether the cluster manager answers here, and sees a quorum.
[[nodiscard]] bool manager_has_quorum(const Context& context);

/// Watches the running local server and records when it is primary. Stops a primary that is cut off
/// and may be replaced, or that does not answer and shows no sign of serving clients.
class ServerWatch {
 public:
  /// Whether the cluster manager still backs this node.
  using HasQuorum = std::function<bool(const Context&)>;

  ServerWatch(const Context& context, const settings::Timers& timers,
              LastObservation& last_observation, HasQuorum quorum = manager_has_quorum);

  /// Polls until the context's deadline.
  void run();
  /// One poll. Takes a second at most, unless it stops the server.
  void poll();

 private:
  struct Answer;
  void forget();
  [[nodiscard]] bool is_at_rest() const;
  [[nodiscard]] std::optional<Answer> ask(const Context& bounded);
  [[nodiscard]] model::Result<model::ServerState> ask_state(ports::SqlSession& session,
                                                            const ports::Deadline& deadline) const;
  void record_answer(const Context& bounded, const Answer& answer);
  void look_for_life(bool has_answered);
  void record_replies(const Answer& answer);
  [[nodiscard]] model::WalPosition confirmed_by(const Answer& answer) const;
  void note_heard(const model::ServerState& standby);
  [[nodiscard]] int standbys_heard() const;
  [[nodiscard]] int standbys_that_hear_it() const;
  [[nodiscard]] decide::Contact contact(const Context& bounded) const;
  [[nodiscard]] decide::VitalSigns signs() const;
  void act_on(const decide::VitalDecision& decision);
  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }

  struct Reply {
    std::string time;  ///< by the standby's clock; only a change matters
    ports::TimePoint heard;
  };

  const Context& context_;
  LastObservation& last_observation_;
  HasQuorum has_quorum_;
  /// False: the manager decides how a stopped server starts, and needs no record.
  bool has_own_gate_;
  ports::SessionPool sessions_;
  ports::Duration between_logins_;
  ports::TimePoint last_login_;
  decide::GuardLimits patience_;
  ports::Duration stop_bound_;
  ReplaySpeed replay_speed_;
  ports::TimePoint answered_;
  ports::TimePoint safe_;
  bool was_primary_ = false;
  bool is_accepted_ = false;      ///< as published in the last observation
  bool receives_ = false;         ///< it is a standby that receives WAL
  bool had_signal_ = false;       ///< standby.signal, which a promotion removes
  ports::TimePoint promoted_by_;  ///< a promotion that has begun should be complete by then
  int postmaster_ = 0;
  std::optional<model::ServerState> primary_;  ///< its state when it was accepted as primary
  bool is_found_ = true;  ///< a standby has connected since the start, or the start was not seen
  Stopwatch held_;        ///< it is silent, and its postmaster is suspended or waits for a disk
  bool is_silent_ = false;
  bool may_serve_ = false;
  Standstill<std::int64_t> wal_still_;
  std::int64_t wal_still_ms_ = 0;
  std::map<std::string, Reply> replies_;
  ports::Duration heard_{0};  ///< uptime at which, as a standby, it last heard its primary
};

}  // namespace pgmahout::act
