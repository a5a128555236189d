#include "act/guard/heal.hpp"

#include "act/guard/failover_heir.hpp"
#include "act/guard/health_call.hpp"
#include "act/guard/look_all_the_time.hpp"
#include "act/guard/mender.hpp"
#include "act/guard/resync.hpp"
#include "act/guard/retrier.hpp"
#include "act/guard/session_watch.hpp"
#include "act/guard/way_watch.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kBetweenLooks{1000};
constexpr ports::Duration kBetweenLooksForHeir{200};
constexpr ports::Duration kBetweenComparing{5000};
constexpr ports::Duration kBetweenSessions{2000};
constexpr ports::Duration kBetweenWays{2000};

// Each poll uses its own logins and closes them: an open login proves nothing and costs the other
// host a process.
struct Ways {
  WayWatch watch;
  const NewShell& new_shell;
  void look() const { watch.look(*new_shell()); }
};

}  // namespace

void watch_ways(const Context& context, const NewShell& new_shell) {
  Ways ways{.watch = WayWatch(context), .new_shell = new_shell};
  look_all_the_time(ways, context.deadline, kBetweenWays);
}

// One thread per task: cloning a node takes hours, and the other nodes may need this one meanwhile.
model::Result<void> heal(const Context& context, const NewShell& new_shell) {
  const auto timers = settings::effective_timers(context.cluster);
  if (!timers) return std::unexpected(timers.error());
  SharedLook around(context);
  Mender mender(context, around);
  Retrier retrier(context, around);
  Resync resync(context);
  SessionWatch sessions(context);
  FailoverHeir heir(context, *timers);
  HealthCall health(context, around, *timers);
  context.log.info("looking after {}", context.self.name);
  context.crew.run({[&] { look_all_the_time(mender, context.deadline, kBetweenLooks); },
                    [&] { look_all_the_time(retrier, context.deadline, kBetweenLooks); },
                    [&] { look_all_the_time(resync, context.deadline, kBetweenComparing); },
                    [&] { look_all_the_time(sessions, context.deadline, kBetweenSessions); },
                    [&] { look_all_the_time(heir, context.deadline, kBetweenLooksForHeir); },
                    [&] { look_all_the_time(health, context.deadline, kBetweenLooks); },
                    [&] { watch_ways(context, new_shell); }});
  return {};
}

}  // namespace pgmahout::act
