#include "node/act/survivor/take_over_alone.hpp"

#include "decide/refuse.hpp"
#include "model/commit_guard_names.hpp"
#include "model/stack.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/failover/failover_record.hpp"
#include "node/act/failover/start_as_primary.hpp"
#include "node/act/fence.hpp"
#include "node/act/journal.hpp"
#include "node/act/manager.hpp"
#include "node/act/pause.hpp"
#include "node/act/records/alone_record.hpp"
#include "node/act/records/arm_primary.hpp"
#include "node/act/rejoin/rejoin_state.hpp"
#include "node/act/replication/standby_files.hpp"
#include "node/act/sites/site_record.hpp"
#include "node/act/sites/site_servers.hpp"

namespace pgmahout::act::survivor {

namespace {

constexpr const char* kOthersAreLost = "the other nodes are lost";
constexpr const char* kByTakeover = "go-alone";
constexpr ports::Duration kTakeoverTimeout{120000};
constexpr ports::Duration kTakeoverPoll{100};
// The others may have failed over unseen. A skip of kTimelinesSkipped would mean a change of site.
constexpr std::uint32_t kTimelinesLeftToOthers = model::kTimelinesSkipped / 2;

bool has_taken_over(const Context& context) {
  const auto own = poll_server(context, context.self, ports::Duration{2000});
  return own.accepts_writes() && own.server->is_survivor;
}

// The record comes with the promotion: before it the server is a standby, which may always run.
model::Result<void> promote_survivor(const Context& context) {
  const auto began = context.deadline.clock().now();
  auto done = sites::unskip_timelines(context);
  const auto own = done ? sites::reach_on_disk(context) : std::unexpected(done.error());
  if (!own) return std::unexpected(own.error());
  done = context.manager.set_paused(context, true);
  if (done) done = model::without_value(pause(context, kByTakeover, kOthersAreLost));
  if (done) done = clone::write_standby_files(context.cluster.postgresql.data_directory, {});
  if (done) done = forget_primary(context);
  if (done) done = context.manager.forget_leaders(context);
  if (done) done = unfence(context);
  if (!done) return done;
  const auto prepare = [&] {
    const auto from = own->history.timeline;
    const auto noted = write_alone(context, {.node = context.self.name,
                                             .since = ports::timestamp(context.deadline.clock()),
                                             .is_ordered = true,
                                             .is_survivor = true});
    return noted ? sites::skip_timelines(context, from, {from.number + kTimelinesLeftToOthers})
                 : noted;
  };
  const auto settle = [&] {
    const auto history = settle_here(context);
    if (history)
      Journal(context, "failover")
          .note(to_json(FailoverRecord{
              .to = context.self.name,
              .why = kOthersAreLost,
              .verdict = {model::Loss::unknown, "the lost nodes may have had later commits"},
              .history = *history,
              .began = began,
              .ended = context.deadline.clock().now()}));
    return model::without_value(history);
  };
  return start_as_primary(context, {.before = prepare, .after = settle});
}

}  // namespace

model::Result<void> stop_for_takeover(const Context& context) {
  if (auto leads = sites::check_site_leads(context); !leads) return leads;
  if (has_taken_over(context)) return {};
  for (const auto& node : poll_servers(context).nodes)
    if (node.id != context.self.id && node.server)
      return decide::refuse(node.name + " answers", "see pgmahout status");
  if (rejoin::find_cut_off_rewind(context).value_or(rejoin::Lost{}) ||
      !sites::reach_on_disk(context))
    return decide::refuse("its data are not whole: they are missing, or half rewound",
                          "restore the cluster from its backups");
  const Context steady = uninterrupted(context, kTakeoverTimeout);
  const auto fenced = fence(steady, {.reason = kOthersAreLost, .operation = kByTakeover},
                            ports::StopMode::immediate);
  // A start that waits at the gate for the others would hold up ours.
  return fenced ? stop_server(steady) : model::without_value(fenced);
}

model::Result<void> take_over_alone(const Context& asked) {
  const Context context = uninterrupted(asked, kTakeoverTimeout);
  model::Result<void> done;
  if (!has_taken_over(context)) {
    done = stop_for_takeover(context);
    if (done) done = promote_survivor(context);
  }
  if (done) done = context.store.remove(model::commit_guard::kPromiseRecord);
  if (done) done = context.manager.wait_for_standbys(context, false);
  if (!done) return done;
  // A Patroni that knows no primary would elect one.
  const auto is_known = [&] { return manager_knows_primary(context); };
  if (model::traits_of(context.cluster).runs_server &&
      !ports::wait_until(is_known, context.deadline, kTakeoverPoll))
    return std::unexpected(model::Error{.kind = model::ErrorKind::incomplete,
                                        .what = "Patroni does not take it for the leader",
                                        .hint = "run it again"});
  done = context.manager.set_paused(context, false);
  return done ? model::without_value(resume(context)) : done;
}

}  // namespace pgmahout::act::survivor
