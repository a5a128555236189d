#include "node/act/pgpool/services.hpp"

#include "node/act/guard/crash_watch.hpp"
#include "node/act/guard/freeze_watch.hpp"
#include "node/act/guard/node_role_repair.hpp"
#include "node/act/guard/poll_until_stopped.hpp"
#include "node/act/guard/server_watch.hpp"
#include "node/act/pgpool/early_failover.hpp"
#include "node/act/pgpool/early_vip_takeover.hpp"
#include "node/act/pgpool/health_check_trigger.hpp"
#include "node/act/pgpool/host_watch.hpp"
#include "node/act/pgpool/leader_repair.hpp"
#include "node/act/pgpool/pgpool_view_repair.hpp"
#include "node/act/pgpool/self_attach.hpp"
#include "node/act/pgpool/session_watch.hpp"
#include "node/act/pgpool/vip_watch.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kLookForLife{50};
constexpr ports::Duration kLookForVip{1000};
constexpr ports::Duration kCallOthers{150};

constexpr ports::Duration kBetweenLooks{1000};
constexpr ports::Duration kBetweenLooksForHeir{200};
constexpr ports::Duration kBetweenComparing{5000};
constexpr ports::Duration kBetweenSessions{2000};

// Before 4.2 each watchdog numbers the nodes in its own order, unknown to other programs.
bool numbers_nodes(const model::Cluster& cluster) {
  return cluster.pgpool.version >= model::Version{4, 2, 0};
}

void watch_others(const Context& context, const settings::Timers& timers, ports::Echo& echo) {
  struct {
    HostWatch host_watch;
    EarlyVipTakeover heir;
    LostHostDetacher hand_over;
    ports::Duration tolerated;
    void look() {
      host_watch.look();
      heir.look(host_watch.silent_for(ports::Duration{0}));
      hand_over.look(host_watch.silent_for(tolerated));
    }
  } others{.host_watch = HostWatch(context, timers, echo),
           .heir = EarlyVipTakeover(context),
           .hand_over = LostHostDetacher(context),
           .tolerated = settings::tolerated_pause(timers)};
  poll_until_stopped(others, context.deadline, kCallOthers);
}

}  // namespace

// One thread per task: a query to a hung server must not delay noticing its exit.
model::Result<void> watch(const Context& context, ports::Echo& echo, LastObservation& last_look) {
  const auto timers = settings::effective_timers(context.cluster);
  if (!timers) return std::unexpected(timers.error());
  CrashWatch crash_watch(context, last_look);
  ServerWatch vital(context, *timers, last_look);
  FreezeWatch freeze(context, last_look);
  VipWatch vip(context);
  context.log.info("watching {}", context.layout.postgresql_service);
  context.runner.run({[&] { poll_until_stopped(crash_watch, context.deadline, kLookForLife); },
                      [&] { vital.run(); }, [&] { freeze.run(); },
                      [&] { poll_until_stopped(vip, context.deadline, kLookForVip); },
                      [&] {
                        if (numbers_nodes(context.cluster)) watch_others(context, *timers, echo);
                      }});
  return {};
}

// One thread per task: cloning a node takes hours, and the other nodes may need this one meanwhile.
model::Result<void> heal(const Context& context, const NewShell& new_shell) {
  const auto timers = settings::effective_timers(context.cluster);
  if (!timers) return std::unexpected(timers.error());
  ClusterPoller around(context);
  SelfAttach self_attach(context);
  NodeRoleRepair node_role_repair(context, around, [&](ports::Duration settled, int primary) {
    self_attach.look(settled, primary);
  });
  LeaderRepair leader_repair(context, around);
  PgpoolViewRepair resync(context);
  SessionWatch sessions(context);
  EarlyFailover heir(context, *timers);
  HealthCheckTrigger health(context, around, *timers);
  context.log.info("looking after {}", context.self.name);
  context.runner.run(
      {[&] { poll_until_stopped(node_role_repair, context.deadline, kBetweenLooks); },
       [&] { poll_until_stopped(leader_repair, context.deadline, kBetweenLooks); },
       [&] { poll_until_stopped(resync, context.deadline, kBetweenComparing); },
       [&] { poll_until_stopped(sessions, context.deadline, kBetweenSessions); },
       [&] { poll_until_stopped(heir, context.deadline, kBetweenLooksForHeir); },
       [&] { poll_until_stopped(health, context.deadline, kBetweenLooks); },
       [&] { watch_reachability(context, new_shell); }});
  return {};
}

}  // namespace pgmahout::act
