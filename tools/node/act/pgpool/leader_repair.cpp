#include "node/act/pgpool/leader_repair.hpp"

#include <algorithm>

#include "decide/present_primary.hpp"
#include "decide/retry.hpp"
#include "node/act/journal.hpp"
#include "node/act/pgpool/automatic_failover.hpp"
#include "node/act/pgpool/pcp.hpp"
#include "node/act/pgpool/pgpool_remedies.hpp"
#include "node/act/pgpool/watchdog.hpp"
#include "settings/timers.hpp"

namespace pgmahout::act {

namespace {

// Three unanswered queries. A busy machine may miss one or two, and killing sessions would also
// abort an online recovery.
constexpr ports::Duration kBeforeEnding{5000};

constexpr ports::Duration kToAskPgpool{6000};
constexpr ports::Duration kToFailOver{60000};
// Longer than Pgpool-II's own failover, or a restart of the primary in place.
constexpr ports::Duration kBeforeRetrying{15000};
constexpr ports::Duration kBeforeReminding{5000};
constexpr int kMostReminders = 1;
// Longer than the standby's own guard waits before attaching it, plus its wait for Pgpool-II.
constexpr ports::Duration kStandbyAttachGrace{15000};
constexpr ports::Duration kToTakeIn{6000};
// Longer than the outage while a network switch learns where a host is.
constexpr ports::Duration kBeforeYielding{5000};

std::set<int> who_answers(const model::Observation& seen) {
  std::set<int> ids;
  for (const auto& node : seen.nodes)
    if (node.server) ids.insert(node.id);
  return ids;
}

// With two primaries on one timeline either will do: only the user can say which is right.
bool knows_a_primary(const model::Observation& seen, const model::Replication& replication,
                     const model::BackendViews& beliefs) {
  return std::ranges::any_of(beliefs, [&](const auto& backend) {
    const auto node = std::ranges::find(seen.nodes, backend.id, &model::NodeState::id);
    return backend.primary && backend.up && node != seen.nodes.end() &&
           decide::is_present_primary(*node, seen, replication);
  });
}

// A standby that streams from the primary although Pgpool-II shows it as down.
const model::Node* left_out(const Context& context, const model::Observation& seen,
                            const model::NodeState* primary, const model::BackendViews& beliefs) {
  const auto streams = [&](const model::NodeState& node) {
    return primary != nullptr && node.streams_from(primary->name);
  };
  for (const auto& backend : beliefs) {
    const auto node = std::ranges::find(seen.nodes, backend.id, &model::NodeState::id);
    if (!backend.up && node != seen.nodes.end() && streams(*node))
      return context.cluster.find(node->name);
  }
  return nullptr;
}

}  // namespace

void PcpWatch::look(bool answered) {
  if (silent_.look(!answered, context_.deadline.clock().now()) < kBeforeEnding) return;
  silent_.restart();
  const int ended = context_.pgpool.end_conversations();
  if (ended == 0) return;
  context_.log.error("Pgpool-II does not answer PCP: killed its {} PCP sessions", ended);
  const Journal journal(context_, "guard");
  journal.note({{"ended", "PCP conversations"}, {"reason", "Pgpool-II did not answer PCP"}});
}

void LeaderRepair::look() {
  const auto watchdog = ask_watchdog(within(context_, kToAskPgpool));
  pcp_watch_.look(talks());
  if (!watchdog || !watchdog->leader || !watchdog->quorum) {
    calm_ = watchdog && watchdog->quorum;
    without_primary_.restart();
    forgotten_.restart();
    left_out_.restart();
    cut_off_.restart();
    return;
  }
  const auto seen = around_.recent().seen;
  const bool nobody = !seen.has_writer();
  const auto answering = who_answers(seen);
  calm_ = calm_ && !nobody && answering == answering_;
  answering_ = answering;
  const auto waited = without_primary_.look(nobody, now());
  if (!nobody) retry_.reset();
  // Yield only while there is no primary: a standby that has not followed may hear an old primary
  // long after its replacement.
  if (nobody)
    yield(seen);
  else
    cut_off_.restart();
  if (nobody && waited > kBeforeRetrying) retry(seen);
  if (!nobody) remind(seen);
}

// Whether Pgpool-II answers PCP. The watchdog may still answer when PCP does not.
bool LeaderRepair::talks() {
  if (!context_.pgpool.runs()) return true;
  const auto ask = [&] { return ask_backend_view(within(context_, kToAskPgpool), context_.self); };
  return own_belief_.get(context_.pgpool, now(), kStableCacheLifetime, ask).has_value();
}

// No standby is promoted while a witness hears the primary, and clients connect to this host, so
// only another leader helps them. Pgpool-II elects it by its own rules.
void LeaderRepair::yield(const model::Observation& seen) {
  const auto timers = settings::effective_timers(context_.cluster);
  if (!timers) return;
  const auto heard = decide::heard_elsewhere(seen, settings::witness_age(*timers).count());
  const auto since = cut_off_.look(heard.has_value(), now());
  if (!heard || since < kBeforeYielding || !yield_.is_due(now())) return;
  const auto reason = heard->silent->name + " does not answer here, and " + heard->witness->name +
                      " hears it: this host must give up leadership";
  if (kill_and_restart_pgpool(context_, reason)) yield_.failed(now());
}

// Retries immediately when the set of answering nodes changes: a returning node may be what was
// missing.
void LeaderRepair::retry(const model::Observation& seen) {
  const auto answering = who_answers(seen);
  if (answering == answered_ && !retry_.is_due(now())) return;
  answered_ = answering;
  const auto call = decide::failover_to_retry({.seen = seen, .self = context_.self.id});
  if (!call) {
    context_.log.warn("there is no primary, and it is unknown which node must be replaced");
    retry_.failed(now());
    return;
  }
  context_.log.warn("there is no primary: retrying the failover of node {}", call->node_id);
  const auto done = automatic_failover(within(context_, kToFailOver), *call);
  if (!done)
    context_.log.error("retrying in {} ms: {}", retry_.failed(now()).count(),
                       to_string(done.error()));
}

// Pgpool-II searches for the primary only when a node is attached. If its main process hangs, even
// that does not help, and it is restarted.
void LeaderRepair::remind(const model::Observation& seen) {
  const auto beliefs =
      beliefs_.get(context_.pgpool, now(), calm_ ? kStableCacheLifetime : ports::Duration{0},
                   [&] { return ask_pgpool_view(within(context_, kToAskPgpool)); });
  calm_ = false;
  if (!beliefs) return forgotten_.restart();
  const auto* primary = decide::present_primary(seen, context_.cluster.replication);
  const bool knows =
      primary == nullptr || knows_a_primary(seen, context_.cluster.replication, *beliefs);
  if (knows) reminders_ = 0;
  const auto* missing = left_out(context_, seen, primary, *beliefs);
  calm_ = knows && missing == nullptr;
  if (knows) take_in(missing);
  if (forgotten_.look(!knows, now()) < kBeforeReminding) return;
  forgotten_.restart();
  context_.log.warn("Pgpool-II does not know that {} is primary", primary->name);
  // A restart would move the virtual IP, and the next Pgpool-II could not log in either.
  reminders_ = is_crowded(context_, *context_.cluster.find(primary->name)) ? 0 : reminders_ + 1;
  if (reminders_ <= kMostReminders) return force_pgpool_rescan(context_, primary->id, *beliefs);
  reminders_ = 0;
  (void)kill_and_restart_pgpool(context_, "Pgpool-II did not find the primary");
}

// A streaming standby is normally attached by its own guard. If that fails for this long, and from
// here too, Pgpool-II's main process hangs and serves no clients either. Its internal failover then
// waits for a lock that an earlier leader never released (find_primary_node_repeatedly() in
// pgpool_main.c).
void LeaderRepair::take_in(const model::Node* left_out) {
  if (left_out_.look(left_out != nullptr, now()) < kStandbyAttachGrace) return;
  left_out_.restart();
  const auto attached = attach(within(context_, kToTakeIn), *left_out);
  if (attached) return;
  context_.log.error("{}", to_string(attached.error()));
  (void)kill_and_restart_pgpool(context_, "Pgpool-II does not attach a streaming standby");
}

}  // namespace pgmahout::act
