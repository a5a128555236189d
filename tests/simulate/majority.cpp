#include "majority.hpp"

#include <algorithm>

#include "decide/retry.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/guard/crash_watch.hpp"
#include "node/act/guard/freeze_watch.hpp"
#include "node/act/guard/gate.hpp"
#include "node/act/guard/node_role_repair.hpp"
#include "node/act/guard/server_watch.hpp"
#include "node/act/poll_until_stopped.hpp"
#include "node/act/records/last_observation.hpp"
#include "node/act/replication/synchronous_standbys.hpp"
#include "node/observe/server.hpp"

namespace pgmahout::simulate {

namespace {

using act::Context;
using Done = act::Manager::Done;

constexpr ports::Duration kToCountHosts{500};
constexpr ports::Duration kWithoutPrimary{3000};
constexpr ports::Duration kToReplacePrimary{60000};

model::Result<model::WatchdogView> count_hosts(const Context& context) {
  auto reached = act::poll_servers(context, kToCountHosts).nodes;
  std::erase_if(reached, [&](const model::NodeState& node) {
    return node.id != context.self.id && node.silence && observe::is_out_of_reach(*node.silence);
  });
  return model::WatchdogView{.quorum = 2 * reached.size() > context.cluster.nodes.size(),
                             .leader = reached.front().id == context.self.id,
                             .leader_host = context.cluster.find(reached.front().name)->address};
}

model::Result<model::BackendViews> list_members(const Context& context) {
  model::BackendViews members;
  for (const auto& node : act::poll_servers(context).nodes)
    members.push_back(
        {.id = node.id, .up = node.server.has_value(), .primary = node.accepts_writes()});
  return members;
}

// The leader replaces a primary that stays away.
struct MajorityLeader {
  const Context& context;
  act::Stopwatch without_primary;

  void poll() {
    const auto call =
        decide::failover_to_retry({.seen = act::poll_servers(context), .self = context.self.id});
    if (without_primary.poll(call.has_value(), context.deadline.clock().now()) < kWithoutPrimary)
      return;
    if (const auto view = count_hosts(context); !call || !view->quorum || !view->leader) return;
    const auto done = act::failover(within(context, kToReplacePrimary), *call);
    if (!done) context.log.error("{}", to_string(done.error()));
    without_primary.restart();
  }
};

Done watch_server(const Context& context, ports::Echo& /*echo*/,
                  act::LastObservation& last_observation) {
  const auto timers = settings::effective_timers(context.cluster);
  if (!timers) return std::unexpected(timers.error());
  act::CrashWatch crash(context, last_observation);
  act::ServerWatch server(context, *timers, last_observation);
  act::FreezeWatch freeze(context, last_observation);
  context.runner.run(
      {[&] { act::poll_until_stopped(crash, context.deadline, ports::Duration{50}); },
       [&] { freeze.run(); }, [&] { server.run(); }});
  return {};
}

Done repair_and_lead(const Context& context, const act::NewShell& /*new_shell*/) {
  act::ClusterPoller poller(context);
  act::NodeRoleRepair repair(context, poller);
  MajorityLeader leader{.context = context, .without_primary = {}};
  context.runner.run(
      {[&] { act::poll_until_stopped(repair, context.deadline, ports::Duration{1000}); },
       [&] { act::poll_until_stopped(leader, context.deadline, ports::Duration{1000}); }});
  return {};
}

Done replace_primary(const Context& context, const model::Node& from, const model::Node* to,
                     const act::OnStep& /*on_step*/) {
  return act::failover(
      context,
      {.node_id = from.id, .new_main_id = to == nullptr ? -1 : to->id, .old_primary_id = from.id});
}

// This manager keeps no state and has no configuration.
template <typename... Arguments>
Done nothing_to_tell(const Context& /*context*/, Arguments... /*arguments*/) {
  return {};
}

}  // namespace

const act::Manager& majority_manager() {
  static constexpr act::Manager kManager{
      .pass_gate = act::pass_gate,
      .watch = watch_server,
      .heal = repair_and_lead,
      .leadership = count_hosts,
      .members = list_members,
      .hand_over = replace_primary,
      .fail_over = act::failover_by_hand,
      .attach = nothing_to_tell<const model::Node&>,
      .detach = nothing_to_tell<const model::Node&>,
      .set_paused = nothing_to_tell<bool>,
      .wait_for_standbys = act::put_synchronous_names,
      .forget_leaders = nothing_to_tell<>,
      .reload = nothing_to_tell<>,
      .restart = nothing_to_tell<>,
      .inspect = [](const Context& /*context*/, model::NodeInspection& /*node*/) {}};
  return kManager;
}

}  // namespace pgmahout::simulate
