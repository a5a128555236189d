#include "node/act/guard/heal.hpp"

#include "node/act/guard/node_role_repair.hpp"
#include "node/act/guard/poll_until_stopped.hpp"
#include "node/act/guard/reachability_watch.hpp"
#include "node/act/pgpool/early_failover.hpp"
#include "node/act/pgpool/health_check_trigger.hpp"
#include "node/act/pgpool/leader_repair.hpp"
#include "node/act/pgpool/pgpool_view_repair.hpp"
#include "node/act/pgpool/session_watch.hpp"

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
  ReachabilityWatch watch;
  const NewShell& new_shell;
  void look() const { watch.look(*new_shell()); }
};

}  // namespace

void watch_reachability(const Context& context, const NewShell& new_shell) {
  Ways ways{.watch = ReachabilityWatch(context), .new_shell = new_shell};
  poll_until_stopped(ways, context.deadline, kBetweenWays);
}

// One thread per task: cloning a node takes hours, and the other nodes may need this one meanwhile.
model::Result<void> heal(const Context& context, const NewShell& new_shell) {
  const auto timers = settings::effective_timers(context.cluster);
  if (!timers) return std::unexpected(timers.error());
  ClusterPoller around(context);
  NodeRoleRepair node_role_repair(context, around);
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
