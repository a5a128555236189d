#include "act/guard/watch.hpp"

#include "act/guard/hand_over.hpp"
#include "act/guard/life_check.hpp"
#include "act/guard/look_all_the_time.hpp"
#include "act/guard/restarter.hpp"
#include "act/guard/vip_heir.hpp"
#include "act/guard/vip_watch.hpp"
#include "act/guard/vital_watch.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kLookForLife{50};
constexpr ports::Duration kLookForContact{250};
constexpr ports::Duration kLookForVip{1000};
constexpr ports::Duration kCallOthers{150};

// Before 4.2 each watchdog numbers the nodes in its own order, unknown to other programs.
bool numbers_nodes(const model::Cluster& cluster) {
  return cluster.pgpool.version >= model::Version{4, 2, 0};
}

void watch_others(const Context& context, const settings::Timers& timers, ports::Echo& echo) {
  struct {
    LifeCheck life_check;
    VipHeir heir;
    HandOver hand_over;
    ports::Duration tolerated;
    void look() {
      life_check.look();
      heir.look(life_check.silent_for(ports::Duration{0}));
      hand_over.look(life_check.silent_for(tolerated));
    }
  } others{.life_check = LifeCheck(context, timers, echo),
           .heir = VipHeir(context),
           .hand_over = HandOver(context),
           .tolerated = settings::tolerated_pause(timers)};
  look_all_the_time(others, context.deadline, kCallOthers);
}

}  // namespace

// One thread per task: a query to a hung server must not delay noticing its exit.
model::Result<void> watch(const Context& context, ports::Echo& echo, LastLook& last_look) {
  const auto timers = settings::effective_timers(context.cluster);
  if (!timers) return std::unexpected(timers.error());
  Restarter restarter(context, last_look);
  VitalWatch vital(context, *timers, last_look);
  VipWatch vip(context);
  context.log.info("watching {}", context.layout.postgresql_service);
  context.crew.run({[&] { look_all_the_time(restarter, context.deadline, kLookForLife); },
                    [&] { look_all_the_time(vital, context.deadline, kLookForContact); },
                    [&] { look_all_the_time(vip, context.deadline, kLookForVip); },
                    [&] {
                      if (numbers_nodes(context.cluster)) watch_others(context, *timers, echo);
                    }});
  return {};
}

}  // namespace pgmahout::act
