#include "node/act/ladder/ladders.hpp"

#include "node/act/ladder/damage_watch.hpp"
#include "node/act/ladder/helper_ladder.hpp"
#include "node/act/ladder/primary_ladder.hpp"
#include "node/act/ladder/standby_ladder.hpp"
#include "node/act/ladder/waiting_logins.hpp"
#include "node/act/poll_until_stopped.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kLadderInterval{1000};
constexpr ports::Duration kDamageInterval{5000};

}  // namespace

// One thread for each: a rung takes seconds, and the probes must go on meanwhile.
void climb_ladders(const Context& context) {
  PortWatch watch(context);
  HelperLadder helpers(context, watch);
  PrimaryLadder primary(context, watch);
  StandbyLadder standby(context, watch);
  DamageWatch damage(context);
  WaitingLogins logins(context);
  const auto& deadline = context.deadline;
  std::vector<std::function<void()>> tasks{
      [&] { watch.run(); }, [&] { poll_until_stopped(helpers, deadline, kLadderInterval); }};
  if (context.self.has_server())
    tasks.insert(tasks.end(), {[&] { poll_until_stopped(primary, deadline, kLadderInterval); },
                               [&] { poll_until_stopped(standby, deadline, kLadderInterval); },
                               [&] { poll_until_stopped(logins, deadline, kLadderInterval); },
                               [&] { poll_until_stopped(damage, deadline, kDamageInterval); }});
  context.runner.run(tasks);
}

}  // namespace pgmahout::act
