#pragma once

#include "node/act/ladder/port_watch.hpp"
#include "node/act/ladder/rung.hpp"
#include "node/decide/client_ladder.hpp"

namespace pgmahout::act {

/// Gives the primary's role away, or restarts it, when no client can commit there. A damaged
/// primary gives its role away too.
///
/// It promotes nobody. A primary that steps down stops as if it had crashed, and the failover
/// replaces it with its usual proof. Without a proof it starts again through the gate.
class PrimaryLadder {
 public:
  PrimaryLadder(const Context& context, const PortWatch& watch)
      : context_(context), watch_(watch) {}

  void poll();

 private:
  void leave_damage_behind(decide::PrimaryQuestion question, ports::TimePoint begun);
  [[nodiscard]] bool costs_nothing() const;
  [[nodiscard]] bool serves_its_socket() const;
  [[nodiscard]] bool runs_as_primary() const;
  void ask_standbys(decide::PrimaryQuestion& question);
  [[nodiscard]] bool lacks_what_it_confirmed(const model::NodeState& standby,
                                             const decide::PrimaryQuestion& question) const;
  [[nodiscard]] bool is_ready_by_its_guard(const model::Node& node) const;
  void take(const decide::PrimaryDecision& decision);
  [[nodiscard]] model::Result<void> switch_over(bool end_transactions) const;
  [[nodiscard]] model::Result<void> step_down() const;
  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }

  const Context& context_;
  const PortWatch& watch_;
  std::string successor_;  ///< of a switchover
  Standstill<std::int64_t> wal_;
  Standstill<std::string> standbys_;
  Stopwatch open_candidate_;  ///< since a standby has been there to which ports would lead
  Standstill<std::optional<int>> primary_;  ///< its postmaster, while it is in question
  Stopwatch damaged_;
  Rung damage_{std::chrono::minutes{10}, std::chrono::hours{1}};
  Rung rung_{std::chrono::minutes{1}, std::chrono::minutes{10}};
};

}  // namespace pgmahout::act
