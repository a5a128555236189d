#pragma once

#include "node/act/context.hpp"
#include "node/act/records/last_observation.hpp"
#include "node/act/stopwatch.hpp"
#include "node/ports/session_pool.hpp"

namespace pgmahout::act {

/// Lets nothing hold up the replay of a standby that does not stream. A promotion must replay all
/// WAL first, and a standby connects to its primary only once it has, so clients wait for either.
///
/// It ends the sessions that are in the way, and lifts recovery_min_apply_delay until the standby
/// streams again. A streaming standby keeps its readers and its delay.
class ReplayWatch {
 public:
  ReplayWatch(const Context& context, const LastObservation& last_observation)
      : context_(context), last_observation_(last_observation), sessions_(context.sql) {}

  /// Until the context's deadline.
  void run();
  void poll();

 private:
  [[nodiscard]] model::Result<void> clear_the_way();
  [[nodiscard]] model::Result<void> lift_delay(const std::string& way_back);
  [[nodiscard]] model::Result<void> restore_delay();
  [[nodiscard]] model::Result<void> alter(const std::string& statement) const;

  const Context& context_;
  const LastObservation& last_observation_;
  ports::SessionPool sessions_;
  Stopwatch in_role_;
};

}  // namespace pgmahout::act
