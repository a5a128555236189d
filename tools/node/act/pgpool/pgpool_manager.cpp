#include "decide/present_primary.hpp"
#include "model/entrance.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/failover/failover.hpp"
#include "node/act/guard/crash_watch.hpp"
#include "node/act/guard/disk_watch.hpp"
#include "node/act/guard/freeze_watch.hpp"
#include "node/act/guard/gate.hpp"
#include "node/act/guard/node_role_repair.hpp"
#include "node/act/guard/reachability_watch.hpp"
#include "node/act/guard/replay_watch.hpp"
#include "node/act/guard/server_watch.hpp"
#include "node/act/manager.hpp"
#include "node/act/pgpool/early_leader.hpp"
#include "node/act/pgpool/health_check_trigger.hpp"
#include "node/act/pgpool/host_watch.hpp"
#include "node/act/pgpool/leader_repair.hpp"
#include "node/act/pgpool/pcp.hpp"
#include "node/act/pgpool/pgpool_view_repair.hpp"
#include "node/act/pgpool/self_attach.hpp"
#include "node/act/pgpool/session_watch.hpp"
#include "node/act/pgpool/vip_watch.hpp"
#include "node/act/pgpool/watchdog_view.hpp"
#include "node/act/poll_until_stopped.hpp"
#include "node/act/records/last_observation.hpp"
#include "node/act/replication/synchronous_standbys.hpp"
#include "node/act/restart.hpp"
#include "node/act/witness/wal_keeper.hpp"
#include "node/ports/echo.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kCrashWatchInterval{50};
constexpr ports::Duration kVipWatchInterval{1000};
constexpr ports::Duration kPingInterval{150};

constexpr ports::Duration kRepairInterval{1000};
constexpr ports::Duration kEarlyFailoverInterval{200};
constexpr ports::Duration kViewRepairInterval{5000};
constexpr ports::Duration kSessionWatchInterval{2000};

// Before 4.2 each watchdog numbers the nodes in its own order, unknown to other programs.
bool numbers_nodes(const model::Cluster& cluster) {
  return cluster.pgpool.version >= model::Version{4, 2, 0};
}

void watch_others(const Context& context, const settings::Timers& timers, ports::Echo& echo) {
  struct {
    HostWatch host_watch;
    EarlyVipTakeover takeover;
    LostHostDetacher hand_over;
    ports::Duration tolerated;
    bool moves_vip;
    void poll() {
      host_watch.poll();
      if (moves_vip) takeover.poll(host_watch.silent_for(ports::Duration{0}));
      hand_over.poll(host_watch.silent_for(tolerated));
    }
  } others{.host_watch = HostWatch(context, timers, echo),
           .takeover = EarlyVipTakeover(context),
           .hand_over = LostHostDetacher(context),
           .tolerated = settings::tolerated_pause(timers),
           .moves_vip = model::pgpool_moves_vip(context.cluster)};
  poll_until_stopped(others, context.deadline, kPingInterval);
}

// Pgpool-II writes its status file at every failover, and must not lead while that would hang.
// systemd starts it again, so it is killed as often.
void end_pgpool(const Context& context) {
  if (context.pgpool.runs()) std::ignore = context.pgpool.end();
}

// The leader runs the failover, which must reach the standbys.
void leave_lead_if_cut_off(const Context& context) {
  if (std::ranges::none_of(poll_servers(context).nodes, &model::NodeState::is_candidate))
    end_pgpool(context);
}

// The service pgmahout-guard. It never promotes. Until it is stopped, it
// - restarts the local server after a crash, or has it replaced;
// - stops a server that is cut off or hangs, or whose disk does;
// - clears the way for the replay of a standby that does not stream;
// - pings the other hosts and reports unreachable ones to the local watchdog.
// On a witness it runs the WAL receiver in place of a server.
// `last_observation` always holds its latest observation of the server.
// One thread per task: a query to a hung server must not delay noticing its exit.
model::Result<void> watch(const Context& context, ports::Echo& echo,
                          LastObservation& last_observation) {
  const auto timers = settings::effective_timers(context.cluster);
  if (!timers) return std::unexpected(timers.error());
  VipWatch vip(context);
  DiskWatch disk(context, *timers, last_observation, end_pgpool);
  const auto watch_vip = [&] {
    if (model::pgpool_moves_vip(context.cluster))
      poll_until_stopped(vip, context.deadline, kVipWatchInterval);
  };
  const auto watch_hosts = [&] {
    if (numbers_nodes(context.cluster)) watch_others(context, *timers, echo);
  };
  if (context.self.witness) {
    context.runner.run(
        {[&] { witness::WalKeeper(context).run(); }, [&] { disk.run(); }, watch_vip, watch_hosts});
    return {};
  }
  CrashWatch crash_watch(context, last_observation);
  ServerWatch server_watch(context, *timers, last_observation);
  FreezeWatch freeze(context, last_observation);
  ReplayWatch replay(context, last_observation);
  context.log.info("watching {}", context.layout.postgresql_service);
  context.runner.run(
      {[&] { poll_until_stopped(crash_watch, context.deadline, kCrashWatchInterval); },
       [&] { server_watch.run(); }, [&] { freeze.run(); }, [&] { disk.run(); },
       [&] { replay.run(); }, watch_vip, watch_hosts});
  return {};
}

// The service pgmahout-heal. Until it is stopped, it
// - brings this node into its proper role, and attaches it to Pgpool-II again;
// - on the primary, makes commits wait for the standbys;
// - on the watchdog leader, retries a refused failover;
// - tests whether this node can send orders to every other node, each time with a new login.
// One thread per task: cloning a node takes hours, and the other nodes may need this one meanwhile.
model::Result<void> heal(const Context& context, const NewShell& new_shell) {
  const auto timers = settings::effective_timers(context.cluster);
  if (!timers) return std::unexpected(timers.error());
  ClusterPoller poller(context);
  SelfAttach self_attach(context);
  NodeRoleRepair node_role_repair(context, poller, [&](ports::Duration settled, int primary) {
    if (context.self.is_backend()) self_attach.poll(settled, primary);
  });
  LeaderRepair leader_repair(context, poller);
  PgpoolViewRepair view_repair(context);
  SessionWatch sessions(context);
  EarlyFailover takeover(context, *timers);
  HealthCheckTrigger health(context, poller, *timers);
  context.log.info("looking after {}", context.self.name);
  context.runner.run(
      {[&] {
         if (context.self.has_server())
           poll_until_stopped(node_role_repair, context.deadline, kRepairInterval);
       },
       [&] { poll_until_stopped(leader_repair, context.deadline, kRepairInterval); },
       [&] { poll_until_stopped(view_repair, context.deadline, kViewRepairInterval); },
       [&] { poll_until_stopped(sessions, context.deadline, kSessionWatchInterval); },
       [&] { poll_until_stopped(takeover, context.deadline, kEarlyFailoverInterval); },
       [&] { poll_until_stopped(health, context.deadline, kRepairInterval); },
       [&] { watch_reachability(context, new_shell); }});
  return {};
}

// One PCP session per node, all in parallel.
model::Result<model::BackendViews> ask_all_views(const Context& context) {
  std::vector<const model::Node*> backends;
  for (const auto& node : context.cluster.backends()) backends.push_back(&node);
  const auto answers = ports::at_once(context.runner, backends, [&](const model::Node* node) {
    return ask_backend_view(context, *node);
  });
  model::BackendViews views;
  for (const auto& answer : answers) {
    if (!answer) return std::unexpected(answer.error());
    views.push_back(*answer);
  }
  return views;
}

// The arguments must match sudoers.
model::Result<void> reload_pgpool(const Context& context) {
  if (!context.pgpool.runs()) return {};
  const ports::Command command{.argv = {"sudo", "-n", context.layout.systemctl_command, "reload",
                                        context.layout.pgpool_service}};
  return model::without_value(run_program(context, command));
}

// Pgpool-II is informed only once there is a new primary. During its own failover it answers no
// client, and each connection attempt costs it a process that it does not replace meanwhile.
model::Result<void> switch_over_and_detach(const Context& context, const model::Node& from,
                                           const model::Node* to, const OnStep& on_step) {
  bool is_detached = false;
  const auto detach_once = [&] {
    if (std::exchange(is_detached, true)) return;
    on_step(detach_replaced(context, from) ? "Pgpool-II was informed"
                                           : "Pgpool-II did not answer; its guard will inform it");
  };
  Context notifying = context;
  notifying.on_primary = [&] {
    on_step(from.name + " has stepped down");
    detach_once();
  };
  const decide::PgpoolCall call{.node_id = from.id,
                                .host = from.address,
                                .new_main_id = to == nullptr ? -1 : to->id,
                                .old_primary_id = from.id,
                                .is_wish = true};
  if (auto done = failover(notifying, call); !done) return done;
  if (!is_detached && decide::present_primary(poll_servers(context), context.cluster.replication,
                                              from.id) != nullptr)
    detach_once();
  return {};
}

model::Result<ManualFailoverOutcome> fail_over_and_detach(const Context& context,
                                                          const ManualFailover& request) {
  auto outcome = failover_by_hand(context, request);
  if (outcome) (void)detach_replaced(context, request.lost);
  return outcome;
}

// The watchdog needs no votes for a node that is detached on purpose.
model::Result<void> detach_now(const Context& context, const model::Node& node) {
  return model::without_value(pcp(context, "pcp_detach_node", {"-n", std::to_string(node.id)}));
}

}  // namespace

const Manager& pgpool_manager() {
  static constexpr Manager kManager{
      .pass_gate = pass_gate,
      .watch = watch,
      .heal = heal,
      .leadership = ask_watchdog,
      .members = ask_all_views,
      .hand_over = switch_over_and_detach,
      .fail_over = fail_over_and_detach,
      .attach = [](const Context& context,
                   const model::Node& node) { return attach(context, node); },
      .detach = detach_now,
      // pgmahout's failover reads the pause record itself.
      .set_paused = [](const Context& /*context*/, bool /*paused*/) { return Manager::Done{}; },
      .wait_for_standbys = put_synchronous_names,
      // Pgpool-II finds the primary by querying the servers.
      .forget_leaders = [](const Context& /*context*/) { return Manager::Done{}; },
      .reload = reload_pgpool,
      .restart = stop_and_start,
      // observe::inspect() queries Pgpool-II, with the ports and passwords of the controller's
      // request.
      .inspect = [](const Context& /*context*/, model::NodeInspection& /*node*/) {},
      .step_aside = leave_lead_if_cut_off};
  return kManager;
}

}  // namespace pgmahout::act
