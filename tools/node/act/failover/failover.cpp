#include "node/act/failover/failover.hpp"

#include "decide/present_primary.hpp"
#include "node/act/failover/failover_run.hpp"
#include "node/act/poll_servers.hpp"
#include "node/act/report_self.hpp"

namespace pgmahout::act {

namespace {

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
                        .manager = context.manager,
                        .deadline = context.deadline,
                        .log = context.log};
  return failover(lenient, call);
}

}  // namespace

model::Result<void> failover(const Context& context, const decide::PgpoolCall& call,
                             const MayReplace& may_replace) {
  const auto timers = settings::effective_timers(context.cluster);
  if (!timers) return std::unexpected(timers.error());
  return FailoverRun(context, call, *timers).go(may_replace);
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
  auto after = last_change(context);
  if (before && after && before->at == after->at) after.reset();
  return ByHandOutcome{.primary = context.cluster.find(primary->name), .certificate = after};
}

}  // namespace pgmahout::act
