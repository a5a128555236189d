#include "node/act/failover/failover.hpp"

#include <algorithm>
#include <utility>

#include "decide/present_primary.hpp"
#include "node/act/failover/failover_run.hpp"
#include "node/act/pause.hpp"
#include "node/act/pgpool/pcp.hpp"
#include "node/act/poll_servers.hpp"
#include "node/act/report_self.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kToAskOldPrimary{1000};

model::Result<void> unless_paused(const Context& context, const decide::PgpoolCall& call) {
  if (!is_paused(context)) return failover(context, call);
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = "nobody is promoted: automatic failover is paused",
                                      .hint = "pgmahout resume ends that; pgmahout failover "
                                              "promotes a standby by hand"});
}

// Pgpool-II has detached the primary and searches the other nodes for one. It takes this request as
// soon as it gives up, so clients need not wait for a guard. Another failover may be about to
// replace the node; then it stays detached.
void attach_if_primary(const Context& context, const model::Node& lost) {
  const auto seen = poll_servers(context, kToAskOldPrimary);
  const auto* primary = decide::present_primary(seen, context.cluster.replication);
  const bool failing_over = std::ranges::any_of(
      seen.nodes, [](const auto& node) { return node.server && node.server->in_turn; });
  if (primary == nullptr || primary->id != lost.id || failing_over) return;
  context.log.info("node={} is primary as before: it is attached again", lost.name);
  const auto asked = pcp(context, "pcp_attach_node", {"-n", std::to_string(lost.id)});
  if (!asked) context.log.warn("not attached yet: {}", to_string(asked.error()));
}

model::Result<void> run_it(const Context& context, const ByHand& wish) {
  const decide::PgpoolCall call{.node_id = wish.lost.id,
                                .host = wish.lost.address,
                                .new_main_id = wish.to == nullptr ? -1 : wish.to->id,
                                .old_primary_id = wish.lost.id};
  if (!wish.allow_data_loss) return failover(context, call);
  model::Cluster relaxed = context.cluster;
  relaxed.replication.durability = model::Durability::preferred;
  const Context lenient{.cluster = relaxed,
                        .self = context.self,
                        .layout = context.layout,
                        .shell = context.shell,
                        .sql = context.sql,
                        .server = context.server,
                        .pgpool = context.pgpool,
                        .watchdog = context.watchdog,
                        .addresses = context.addresses,
                        .store = context.store,
                        .runner = context.runner,
                        .deadline = context.deadline,
                        .log = context.log};
  return failover(lenient, call);
}

}  // namespace

model::Result<void> failover(const Context& context, const decide::PgpoolCall& call) {
  const auto timers = settings::effective_timers(context.cluster);
  if (!timers) return std::unexpected(timers.error());
  return FailoverRun(context, call, *timers).go();
}

model::Result<void> automatic_failover(const Context& context, const decide::PgpoolCall& call) {
  auto done = unless_paused(context, call);
  const bool is_known =
      call.node_id >= 0 && std::cmp_less(call.node_id, context.cluster.nodes.size());
  // After any other error a promotion may still be under way.
  if (!done && done.error().kind == model::ErrorKind::refused && is_known)
    attach_if_primary(context, context.cluster.nodes[static_cast<std::size_t>(call.node_id)]);
  return done;
}

model::Result<ByHandOutcome> failover_by_hand(const Context& context, const ByHand& wish) {
  const auto before = last_change(context);
  if (auto done = run_it(context, wish); !done) return std::unexpected(done.error());
  const auto seen = poll_servers(context);
  const auto* primary = decide::present_primary(seen, context.cluster.replication, wish.lost.id);
  if (primary == nullptr)
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::failed,
        .what = "nobody was promoted: there is nothing to fail over",
        .hint = "see pgmahout status: another node may be primary already, or about to be"});
  (void)detach_replaced(context, wish.lost);
  auto after = last_change(context);
  if (before && after && before->at == after->at) after.reset();
  return ByHandOutcome{.primary = context.cluster.find(primary->name), .certificate = after};
}

}  // namespace pgmahout::act
