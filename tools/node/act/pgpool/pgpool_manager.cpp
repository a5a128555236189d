#include "decide/present_primary.hpp"
#include "node/act/failover/failover.hpp"
#include "node/act/guard/gate.hpp"
#include "node/act/manager.hpp"
#include "node/act/pgpool/pcp.hpp"
#include "node/act/pgpool/services.hpp"
#include "node/act/pgpool/watchdog.hpp"
#include "node/act/poll_servers.hpp"

namespace pgmahout::act {

namespace {

// One PCP session per node, all in parallel.
model::Result<model::BackendViews> ask_all_beliefs(const Context& context) {
  const auto answers =
      ports::at_once(context.runner, context.cluster.nodes,
                     [&](const model::Node& node) { return ask_backend_view(context, node); });
  model::BackendViews beliefs;
  for (const auto& answer : answers) {
    if (!answer) return std::unexpected(answer.error());
    beliefs.push_back(*answer);
  }
  return beliefs;
}

// The arguments must match sudoers.
model::Result<void> reload_pgpool(const Context& context) {
  if (!context.pgpool.runs()) return {};
  const ports::Target here{.node = context.self.name};
  const ports::Command command{.argv = {"sudo", "-n", context.layout.systemctl_command, "reload",
                                        context.layout.pgpool_service}};
  const auto done =
      ports::expect_success(context.shell.run(here, command, context.deadline), here, command);
  if (!done) return std::unexpected(done.error());
  return {};
}

// Pgpool-II is informed only once there is a new primary. During its own failover it answers no
// client, and each connection attempt costs it a process that it does not replace meanwhile.
model::Result<void> replace_and_tell(const Context& context, const model::Node& from,
                                     const model::Node* to, const OnStep& tell) {
  bool is_told = false;
  const auto tell_pgpool = [&] {
    if (std::exchange(is_told, true)) return;
    tell(detach_replaced(context, from) ? "Pgpool-II was informed"
                                        : "Pgpool-II did not answer; its guard will inform it");
  };
  Context telling = context;
  telling.on_primary = [&] {
    tell(from.name + " has stepped down");
    tell_pgpool();
  };
  const decide::PgpoolCall call{.node_id = from.id,
                                .host = from.address,
                                .new_main_id = to == nullptr ? -1 : to->id,
                                .old_primary_id = from.id};
  if (auto done = failover(telling, call); !done) return done;
  if (!is_told && decide::present_primary(poll_servers(context), context.cluster.replication,
                                          from.id) != nullptr)
    tell_pgpool();
  return {};
}

model::Result<ByHandOutcome> fail_over_and_tell(const Context& context, const ByHand& wish) {
  auto outcome = failover_by_hand(context, wish);
  if (outcome) (void)detach_replaced(context, wish.lost);
  return outcome;
}

// The watchdog needs no votes for a node that is detached on purpose.
model::Result<void> detach_now(const Context& context, const model::Node& node) {
  const auto told = pcp(context, "pcp_detach_node", {"-n", std::to_string(node.id)});
  if (!told) return std::unexpected(told.error());
  return {};
}

}  // namespace

const Manager& pgpool_manager() {
  static constexpr Manager kManager{
      .pass_gate = pass_gate,
      .watch = watch,
      .heal = heal,
      .leadership = ask_watchdog,
      .members = ask_all_beliefs,
      .hand_over = replace_and_tell,
      .fail_over = fail_over_and_tell,
      .attach = [](const Context& context,
                   const model::Node& node) { return attach(context, node); },
      .detach = detach_now,
      // pgmahout's failover reads the pause record itself.
      .set_paused = [](const Context& /*context*/, bool /*paused*/) { return Manager::Done{}; },
      // Pgpool-II finds the primary by querying the servers.
      .forget_leaders = [](const Context& /*context*/) { return Manager::Done{}; },
      .reload = reload_pgpool,
      // observe::inspect() queries Pgpool-II, with the ports and passwords of the controller's
      // request.
      .inspect = [](const Context& /*context*/, model::NodeInspection& /*node*/) {}};
  return kManager;
}

}  // namespace pgmahout::act
