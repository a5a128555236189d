#pragma once

#include <functional>

#include "node/act/back_off.hpp"
#include "node/act/entrance/doors.hpp"
#include "node/act/entrance/movable.hpp"
#include "node/act/records/last_observation.hpp"
#include "node/act/stopwatch.hpp"
#include "node/ports/echo.hpp"

namespace pgmahout::act {

/// Takes the clients' address and gives it up, as decide_entrance() says.
class EntranceKeeper {
 public:
  /// `look` tells this node's name, fitness and role.
  EntranceKeeper(const Context& context, Doors& doors, ports::Echo& echo,
                 std::function<decide::Door()> look);

  /// Takes as long as the commands that it runs.
  void poll();

 private:
  using Heard = std::span<const decide::Door>;

  void refresh(Heard heard);
  [[nodiscard]] bool is_due(const decide::EntranceDecision& decision);
  [[nodiscard]] bool is_free(Heard heard);
  void take(const std::string& reason, Heard heard);
  void give_up(const std::string& reason);
  void affirm(Heard heard);
  void report(const model::Result<void>& done);
  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }

  const Context& context_;
  Doors& doors_;
  ports::Echo& echo_;
  std::function<decide::Door()> look_;
  const Movable& movable_;
  ports::TimePoint started_;
  decide::Door own_;
  std::int64_t highest_term_ = 0;
  decide::EntranceStep step_ = decide::EntranceStep::stay;
  Stopwatch step_due_;
  Stopwatch unguarded_;  ///< a host answers at the address, and no guard says that it has it
  bool had_rival_ = false;
  ports::TimePoint last_failure_;
  BackOff retry_{ports::Duration{5000}, ports::Duration{30000}};
  BackOff affirmation_;
};

/// The part of pgmahout-guard that serves clients, on both stacks. Until `deadline` is over, it
/// watches this node's HAProxy and PgBouncer, ends PgBouncer's pauses, and keeps the clients'
/// address on one healthy node. None of it can delay a failover.
void keep_entrance(const Context& context, ports::Echo& echo,
                   const LastObservation& last_observation, Doors& doors);

}  // namespace pgmahout::act
