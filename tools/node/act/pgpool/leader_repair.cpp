#include "node/act/pgpool/leader_repair.hpp"

#include <algorithm>

#include "decide/present_primary.hpp"
#include "decide/retry.hpp"
#include "node/act/journal.hpp"
#include "node/act/pgpool/automatic_failover.hpp"
#include "node/act/pgpool/pcp.hpp"
#include "node/act/pgpool/pgpool_remedies.hpp"
#include "node/act/pgpool/watchdog_view.hpp"
#include "settings/timers.hpp"

namespace pgmahout::act {

namespace {

// Three unanswered queries. A busy machine may miss one or two, and killing sessions would also
// abort an online recovery.
constexpr ports::Duration kPcpSilenceLimit{5000};

constexpr ports::Duration kPgpoolQueryTimeout{6000};
constexpr ports::Duration kRetriedFailoverTimeout{60000};
// Longer than Pgpool-II's own failover, or a restart of the primary in place.
constexpr ports::Duration kFailoverRetryDelay{15000};
constexpr ports::Duration kRescanDelay{5000};
constexpr int kMostRescans = 1;
// Longer than the standby's own guard waits before attaching it, plus its wait for Pgpool-II.
constexpr ports::Duration kStandbyAttachGrace{15000};
constexpr ports::Duration kStandbyAttachTimeout{6000};
// Much longer than a start of Pgpool-II takes.
constexpr ports::Duration kUnreadyLimit{30000};
// Longer than the outage while a network switch learns where a host is.
constexpr ports::Duration kYieldDelay{5000};

std::set<int> answering_nodes(const model::Observation& seen) {
  std::set<int> ids;
  for (const auto& node : seen.nodes)
    if (node.server) ids.insert(node.id);
  return ids;
}

// With two primaries on one timeline either will do: only the user can say which is right.
bool knows_a_primary(const model::Observation& seen, const model::Replication& replication,
                     const model::BackendViews& views) {
  return std::ranges::any_of(views, [&](const auto& backend) {
    const auto node = std::ranges::find(seen.nodes, backend.id, &model::NodeState::id);
    return backend.primary && backend.up && node != seen.nodes.end() &&
           decide::is_present_primary(*node, seen, replication);
  });
}

// A standby that streams from the primary although Pgpool-II shows it as down.
const model::Node* detached_standby(const Context& context, const model::Observation& seen,
                                    const model::NodeState* primary,
                                    const model::BackendViews& views) {
  const auto streams = [&](const model::NodeState& node) {
    return primary != nullptr && node.streams_from(primary->name);
  };
  for (const auto& backend : views) {
    const auto node = std::ranges::find(seen.nodes, backend.id, &model::NodeState::id);
    if (!backend.up && node != seen.nodes.end() && streams(*node))
      return context.cluster.find(node->name);
  }
  return nullptr;
}

}  // namespace

void PcpWatch::poll(bool answered) {
  if (silent_.poll(!answered, context_.deadline.clock().now()) < kPcpSilenceLimit) return;
  silent_.restart();
  const int ended = context_.pgpool.end_pcp_sessions();
  if (ended == 0) return;
  context_.log.error("Pgpool-II does not answer PCP: killed its {} PCP sessions", ended);
  const Journal journal(context_, "guard");
  journal.note({{"ended", "PCP conversations"}, {"reason", "Pgpool-II did not answer PCP"}});
}

void LeaderRepair::poll() {
  const auto watchdog = ask_watchdog(within(context_, kPgpoolQueryTimeout));
  pcp_watch_.poll(answers_pcp());
  if (!watchdog || !watchdog->leader || !watchdog->quorum) {
    calm_ = watchdog && watchdog->quorum;
    without_primary_.restart();
    primary_unknown_.restart();
    standby_detached_.restart();
    cut_off_.restart();
    unready_.restart();
    return;
  }
  const auto seen = poller_.recent().seen;
  const bool no_primary = !seen.has_writer();
  const auto answering = answering_nodes(seen);
  calm_ = calm_ && !no_primary && answering == answering_;
  answering_ = answering;
  const auto waited = without_primary_.poll(no_primary, now());
  if (!no_primary) retry_.reset();
  // Yield only while there is no primary: a standby that has not followed may hear an old primary
  // long after its replacement.
  if (no_primary)
    yield(seen);
  else
    cut_off_.restart();
  if (no_primary && waited > kFailoverRetryDelay) retry(seen);
  if (no_primary)
    unready_.restart();
  else
    repair_view(seen);
}

// Whether Pgpool-II answers PCP. The watchdog may still answer when PCP does not.
bool LeaderRepair::answers_pcp() {
  if (!context_.pgpool.runs()) return true;
  const auto ask = [&] {
    const auto& backend = context_.self.is_backend() ? context_.self : context_.cluster.at(0);
    return ask_backend_view(within(context_, kPgpoolQueryTimeout), backend);
  };
  return own_view_.get(context_.pgpool, now(), kStableCacheLifetime, ask).has_value();
}

// No standby is promoted while one of them hears the primary, and clients connect to this host, so
// only another leader helps them. Pgpool-II elects it by its own rules.
void LeaderRepair::yield(const model::Observation& seen) {
  const auto timers = settings::effective_timers(context_.cluster);
  if (!timers) return;
  const auto heard = decide::heard_elsewhere(seen, settings::hearing_age(*timers).count());
  const auto since = cut_off_.poll(heard.has_value(), now());
  if (!heard || since < kYieldDelay || !yield_.is_due(now())) return;
  const auto reason = heard->silent->name + " does not answer here, and " + heard->standby->name +
                      " hears it: this host must give up leadership";
  if (kill_and_restart_pgpool(context_, reason)) yield_.failed(now());
}

// Retries immediately when the set of answering nodes changes: a returning node may be what was
// missing.
void LeaderRepair::retry(const model::Observation& seen) {
  const auto answering = answering_nodes(seen);
  if (answering == answered_ && !retry_.is_due(now())) return;
  answered_ = answering;
  const auto call = decide::failover_to_retry({.seen = seen, .self = context_.self.id});
  if (!call) {
    context_.log.warn("there is no primary, and it is unknown which node must be replaced");
    retry_.failed(now());
    return;
  }
  context_.log.warn("there is no primary: retrying the failover of node {}", call->node_id);
  const auto done = automatic_failover(within(context_, kRetriedFailoverTimeout), *call);
  if (!done)
    context_.log.error("retrying in {} ms: {}", retry_.failed(now()).count(),
                       to_string(done.error()));
}

// Pgpool-II searches for the primary only when a node is attached. If its main process hangs, even
// that does not help, and it is restarted.
void LeaderRepair::repair_view(const model::Observation& seen) {
  const auto views =
      views_.get(context_.pgpool, now(), calm_ ? kStableCacheLifetime : ports::Duration{0},
                 [&] { return ask_pgpool_view(within(context_, kPgpoolQueryTimeout)); });
  calm_ = false;
  restart_if_unready(views.has_value());
  if (!views) return primary_unknown_.restart();
  const auto* primary = decide::present_primary(seen, context_.cluster.replication);
  const bool knows =
      primary == nullptr || knows_a_primary(seen, context_.cluster.replication, *views);
  if (knows) rescans_ = 0;
  const auto* missing = detached_standby(context_, seen, primary, *views);
  calm_ = knows && missing == nullptr;
  if (knows) attach_standby(missing);
  if (primary_unknown_.poll(!knows, now()) < kRescanDelay) return;
  primary_unknown_.restart();
  context_.log.warn("Pgpool-II does not know that {} is primary", primary->name);
  // A restart would move the virtual IP, and the next Pgpool-II could not log in either.
  rescans_ =
      check_admits_pgpool(context_, *context_.cluster.find(primary->name)) ? rescans_ + 1 : 0;
  if (rescans_ <= kMostRescans) return force_pgpool_rescan(context_, primary->id, *views);
  rescans_ = 0;
  (void)kill_and_restart_pgpool(context_, "Pgpool-II did not find the primary");
}

// A Pgpool-II that starts serves PCP and clients only after its search for the primary. That search
// may wait for ever for the lock of an earlier leader, and its watchdog is elected all the same.
void LeaderRepair::restart_if_unready(bool is_ready) {
  if (unready_.poll(!is_ready, now()) < kUnreadyLimit || !restart_.is_due(now())) return;
  unready_.restart();
  if (context_.sql.connect(through_pgpool(context_), context_.deadline.within(kPgpoolQueryTimeout)))
    return;
  if (kill_and_restart_pgpool(context_, "Pgpool-II leads, but answers neither PCP nor a login"))
    restart_.failed(now());
}

// A streaming standby is normally attached by its own guard. If that fails for this long, and from
// here too, Pgpool-II's main process hangs and serves no clients either. Its internal failover then
// waits for a lock that an earlier leader never released (find_primary_node_repeatedly() in
// pgpool_main.c).
void LeaderRepair::attach_standby(const model::Node* detached_standby) {
  if (standby_detached_.poll(detached_standby != nullptr, now()) < kStandbyAttachGrace) return;
  standby_detached_.restart();
  if (!lets_pgpool_in(context_, *detached_standby)) return;
  const auto attached = attach(within(context_, kStandbyAttachTimeout), *detached_standby);
  if (attached) return;
  context_.log.error("{}", to_string(attached.error()));
  (void)kill_and_restart_pgpool(context_, "Pgpool-II does not attach a streaming standby");
}

}  // namespace pgmahout::act
