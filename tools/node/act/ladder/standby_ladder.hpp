#pragma once

#include "model/node_state.hpp"
#include "node/act/ladder/port_watch.hpp"
#include "node/act/ladder/rung.hpp"
#include "node/decide/standby_progress.hpp"

namespace pgmahout::act {

/// Restarts this node's server when it makes no progress as a standby, whatever the reason, and has
/// it copied afresh if that does not help.
///
/// It copies nothing itself. It fences the node as stuck, and the rejoin does the rest.
class StandbyLadder {
 public:
  StandbyLadder(const Context& context, const PortWatch& watch)
      : context_(context), watch_(watch), sessions_(context.sql) {}

  void poll();

 private:
  /// Nothing if the server works, or is left alone on purpose.
  [[nodiscard]] std::optional<decide::OwnAnswer> ask_own_server();
  [[nodiscard]] std::optional<decide::OwnAnswer> without_answer(const model::Error& error) const;
  [[nodiscard]] bool replay_is_stuck(const model::ServerState& own);
  [[nodiscard]] ports::Duration measure_standstill(decide::OwnAnswer answer, int primary);
  [[nodiscard]] bool is_beyond_restart(const model::NodeState& primary) const;
  void add_source(const model::Observation& seen, const model::NodeState& primary,
                  decide::StandbyQuestion& question) const;
  [[nodiscard]] bool keeps_primary_waiting() const;
  void make_way_for_primary();
  void note_well();
  void take(decide::StandbyStep step, const decide::StandbyQuestion& question,
            ports::TimePoint looked);
  void give_up(const decide::StandbyQuestion& question) const;
  void lift_useless_fence(const std::string& record);
  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }

  const Context& context_;
  const PortWatch& watch_;
  ports::SessionPool sessions_;
  ports::TimePoint next_poll_;
  std::optional<model::ServerState> own_;  ///< its last answer
  Standstill<std::string> progress_;
  std::string newest_file_;  ///< that the replaying process has named
  std::uint64_t disk_bytes_ = 0;
  std::optional<model::Lsn> stalled_at_;  ///< what it had received when its replay last moved
  int postmaster_ = 0;
  int starts_ = 0;
  bool was_restarted_ = false;
  Stopwatch busy_;
  Stopwatch well_;
  Stopwatch excused_;  ///< it is fenced, or failover is paused
  Stopwatch without_primary_;
  Rung restarts_{std::chrono::seconds{30}, std::chrono::minutes{2}};
  Rung copies_{std::chrono::minutes{2}, std::chrono::minutes{10}};
};

}  // namespace pgmahout::act
