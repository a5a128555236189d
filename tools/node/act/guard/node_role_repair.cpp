#include "node/act/guard/node_role_repair.hpp"

#include <algorithm>

#include "node/act/failover/promote.hpp"
#include "node/act/fence.hpp"
#include "node/act/guard/standby_limits.hpp"
#include "node/act/guard/time_travel.hpp"
#include "node/act/journal.hpp"
#include "node/act/long_work.hpp"
#include "node/act/records/arm_primary.hpp"
#include "node/act/rejoin/rejoin.hpp"
#include "node/act/replication/slots.hpp"
#include "node/act/replication/synchronous_standbys.hpp"
#include "node/act/self_check/gather_evidence.hpp"
#include "node/act/troubles.hpp"
#include "node/observe/server.hpp"

namespace pgmahout::act {

namespace {

using decide::NamesAction;
using decide::RepairAction;

constexpr ports::Duration kServerBootGrace{10000};

constexpr std::chrono::hours kLongestRejoin{24};
// After a failover clients reconnect first: this host's Pgpool-II may be the one that serves them.
constexpr ports::Duration kRejoinDelay{2000};
constexpr ports::Duration kSettingsTimeout{5000};
constexpr ports::Duration kStandbyNamesInterval{10000};
constexpr ports::Duration kRepairRestartTimeout{60000};
constexpr ports::Duration kSelfFenceTimeout{10000};
constexpr ports::Duration kLocalQueryTimeout{2000};
constexpr ports::Duration kServiceCheckInterval{5000};
// How long the answer "running" stays valid for the same postmaster.
constexpr ports::Duration kServiceStateLifetime{30000};
// How long the node must be a settled standby before it tidies up after its last role.
constexpr ports::Duration kCleanUpDelay{4000};
// By then the node is attached, and has tidied up.
constexpr ports::Duration kSlowPollingDelay{30000};

bool is_in_role(const decide::RepairDecision& decision) {
  return decision.action == RepairAction::lead || decision.action == RepairAction::follow;
}

// A fence that cannot be read counts as one.
void add_fence(const Context& context, decide::RepairQuestion& question) {
  const auto fence = read_fence(context);
  question.fenced = !fence || fence->has_value();
  question.held = fence && *fence && (*fence)->held;
}

// Such a node rejoins without delay: the restored primary has no standby, and every commit waits
// for the first.
bool was_fenced_by_restore(const Context& context) {
  const auto fence = read_fence(context);
  return fence && *fence && (*fence)->gives_way;
}

// Only a primary puts broken logins back. So a former primary that is stuck in recovery must find
// that out by its socket, which needs no password.
void add_stuck_primary(const Context& context, model::NodeState& self) {
  if (!self.rejects) return;
  const auto state = observe::ask_server(context.sql, local_superuser(context),
                                         context.deadline.within(kLocalQueryTimeout));
  if (state && state->in_recovery && state->frozen && has_led(context, *state))
    self = observe::node_state(context.cluster, context.self, state);
}

int streaming_nodes(const model::Cluster& cluster, const ports::Rows& rows) {
  return static_cast<int>(std::ranges::count_if(rows.rows, [&](const ports::Row& row) {
    const auto* node = cluster.find(row.at(0).value_or(""));
    return node != nullptr && cluster.confirms(*node);
  }));
}

}  // namespace

std::string UnheardNodeTracker::poll(const model::Observation& seen, int self,
                                     ports::TimePoint now) {
  auto silent = observe::out_of_reach(seen);
  const auto answered_for = all_hosts_answer_.poll(silent.empty(), now);
  if (!silent.empty() || answered_for >= kServerBootGrace) return silent;
  const auto starting = std::ranges::find_if(seen.nodes, [&](const model::NodeState& node) {
    return node.confirms && !node.server && node.id != self;
  });
  return starting == seen.nodes.end() ? "" : starting->name;
}

void NodeRoleRepair::poll() {
  if (const auto done = finish_promotion(within(context_, kSettingsTimeout)); !done)
    context_.log.warn("its promotion is not recorded yet: {}", to_string(done.error()));
  if (poller_.is_resting()) return;
  auto decision = decide_now();
  // The answers of one round can be seconds apart. Ask again before fencing, or the real primary,
  // which has the standbys and the rows, may be stopped.
  if (decision.action == RepairAction::fence) decision = decide_now();
  // Cancelled queries look like unreachable nodes.
  if (context_.deadline.stopped()) return;
  log_decision(decision);
  const bool has_role = is_in_role(decision);
  const auto settled = settled_.poll(has_role, now());
  if (settled >= kSlowPollingDelay) poller_.rest();
  if (has_role) check_synchronous_names(decision.action == RepairAction::lead);
  if (has_role) in_role_(settled, decision.primary);
  if (has_role) end_trouble(context_, model::kRejoinTrouble);
  if (decision.primary >= 0) end_trouble(context_, model::kFailoverTrouble);
  if (decision.action == RepairAction::follow) {
    drop_orphan_slots(settled);
    release_limits(settled);
  }
  // Failures while there was no primary say nothing about the next primary.
  if (decision.primary < 0) rejoin_.reset();
  const model::Node* primary = context_.cluster.find(decision.primary);
  if (decision.action == RepairAction::fence) fence_self(decision.reason);
  const bool is_to_rejoin = decision.action == RepairAction::rejoin && primary != nullptr;
  const auto not_streaming = rejoin_wanted_.poll(is_to_rejoin, now());
  if (is_to_rejoin && (not_streaming >= kRejoinDelay || was_fenced_by_restore(context_)))
    rejoin(*primary, decision);
  const bool leads = decision.primary == context_.self.id;
  if (decision.action == RepairAction::restart && (leads || stays_in_recovery()))
    restart(decision.reason);
}

decide::RepairDecision NodeRoleRepair::decide_now() {
  decide::RepairQuestion question{.seen = poller_.poll_now().seen,
                                  .replication = context_.cluster.replication,
                                  .self = context_.self.id};
  add_stuck_primary(context_, question.seen.nodes.at(static_cast<std::size_t>(question.self)));
  add_fence(context_, question);
  stop_if_gone_back(poller_.asking(), question.seen);
  question.unheard = unheard_.poll(question.seen, context_.self.id, now());
  auto decision = decide::decide_repair(question);
  const auto& self = question.seen.at(context_.self.id).server;
  question.led = self && has_led(context_, *self);
  question.leaderless_ms = leaderless_.poll(decision.primary < 0, now()).count();
  check_service();
  question.outside_ms = outside_.poll(is_outside_, now()).count();
  question.not_streaming_ms =
      not_streaming_.poll(!is_in_role(decision) && decision.primary >= 0, now()).count();
  return decide::decide_repair(question);
}

// After two simultaneous starts the server may run while its service counts as failed: systemd does
// not adopt a process that it did not start.
void NodeRoleRepair::check_service() {
  const auto postmaster = context_.server.postmaster();
  if (now() < next_service_check_ && postmaster == postmaster_) return;
  postmaster_ = postmaster;
  const auto state = context_.server.service_state(context_.deadline.within(kLocalQueryTimeout));
  is_outside_ = postmaster && state &&
                (*state == model::ServiceState::failed || *state == model::ServiceState::stopped);
  const bool is_good = postmaster && state == model::ServiceState::running;
  next_service_check_ = now() + (is_good ? kServiceStateLifetime : kServiceCheckInterval);
}

void NodeRoleRepair::log_decision(const decide::RepairDecision& decision) {
  if (decision.reason == logged_reason_) return;
  logged_reason_ = decision.reason;
  context_.log.info("{}", decision.reason);
}

// Also on a standby: its synchronous_standby_names takes effect at promotion.
void NodeRoleRepair::check_synchronous_names(bool leads) {
  if (!leads && now() < next_names_check_) return;
  next_names_check_ = now() + kStandbyNamesInterval;
  const auto done = repair_synchronous_names(leads);
  if (!done) context_.log.warn("synchronous names: {}", to_string(done.error()));
}

model::Result<decide::NamesQuestion> NodeRoleRepair::ask_names(bool leads) {
  const Context bounded = within(poller_.asking(), kSettingsTimeout);
  const auto server = bounded.sql.connect(local_superuser(bounded), bounded.deadline);
  if (!server) return std::unexpected(server.error());
  const auto names = (*server)->run({"SHOW synchronous_standby_names", {}}, bounded.deadline);
  if (!names) return std::unexpected(names.error());
  const auto streaming = (*server)->run(
      {"SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'", {}},
      bounded.deadline);
  if (!streaming) return std::unexpected(streaming.error());
  const std::string live = names->rows.at(0).at(0).value_or("");
  decide::NamesQuestion question{
      .replication = context_.cluster.replication,
      .leads = leads,
      .set = live == model::synchronous_names(context_.cluster, context_.self),
      .empty = live.empty(),
      .streaming = streaming_nodes(context_.cluster, *streaming)};
  const bool is_short = leads && question.streaming < question.replication.confirmations;
  question.short_of_standbys_ms = short_of_standbys_.poll(is_short, now()).count();
  return question;
}

model::Result<void> NodeRoleRepair::repair_synchronous_names(bool leads) {
  const auto question = ask_names(leads);
  if (!question) return std::unexpected(question.error());
  const auto action = decide::decide_names(*question);
  if (action == NamesAction::keep) return {};
  const bool wait = action == NamesAction::set;
  const auto done = put_synchronous_names(within(context_, kSettingsTimeout), wait);
  if (!done) return done;
  if (!leads) return {};
  const char* event = wait ? "commits wait for standbys" : "commits wait for no standby any more";
  context_.log.warn("{} ({} stream)", event, question->streaming);
  const Journal journal(context_, "guard");
  journal.note({{"synchronous", event}, {"streaming", question->streaming}});
  return {};
}

// An immediate stop: whatever directly connected clients still write will be discarded.
void NodeRoleRepair::fence_self(const std::string& reason) {
  const Journal journal(context_, "guard");
  journal.note({{"fenced", reason}});
  const auto done = fence(within(context_, kSelfFenceTimeout), {.reason = reason, .operation = ""},
                          ports::StopMode::immediate);
  if (!done) context_.log.error("not fenced yet: {}", to_string(done.error()));
}

void NodeRoleRepair::rejoin(const model::Node& primary, const decide::RepairDecision& decision) {
  if (context_.cluster.rejoin == model::Rejoin::manual || !rejoin_.is_due(now())) return;
  const Context patient = within(context_, kLongestRejoin);
  const auto outcome =
      rejoin::run(patient, {.primary = primary,
                            .primary_keeps_standbys = decision.primary_keeps_standbys,
                            .on_progress = [](const clone::Progress&) {}});
  if (outcome) {
    rejoin_.reset();
    return;
  }
  note_failed_rejoin(context_, outcome.error());
  context_.log.error("not a standby of {} yet, retrying in {} ms: {}", primary.name,
                     rejoin_.failed(now()).count(), to_string(outcome.error()));
}

// Once a promotion has begun, no file shows it any more. But pg_wal_replay_resume(), otherwise a
// no-op here, fails during a promotion (xlogfuncs.c). It also fails if the promotion has finished
// since the last poll, when a restart would stop the new primary.
bool NodeRoleRepair::stays_in_recovery() const {
  return ports::query(context_.sql, local_superuser(context_),
                      {"SELECT pg_wal_replay_resume()", {}},
                      context_.deadline.within(kLocalQueryTimeout))
      .has_value();
}

void NodeRoleRepair::restart(const std::string& reason) {
  if (!restart_.is_due(now())) return;
  context_.log.warn("{}: restarting the server", reason);
  const Journal journal(context_, "guard");
  journal.note({{"restarted", reason}});
  const Context bounded = within(context_, kRepairRestartTimeout);
  auto done = stop_server(bounded);
  if (done) done = start_server(bounded);
  const auto pause = restart_.failed(now());
  if (!done)
    context_.log.error("the server did not start, retrying in {} ms: {}", pause.count(),
                       to_string(done.error()));
}

// A former standby of this node may still have held its slot when this node became a standby.
void NodeRoleRepair::drop_orphan_slots(ports::Duration settled) {
  if (settled < kCleanUpDelay) return slots_.reset();
  if (!slots_.is_due(now())) return;
  slots_.failed(now());
  if (const auto done = drop_peer_slots(within(context_, kSettingsTimeout)); !done)
    context_.log.warn("cannot drop the slots of other nodes: {}", to_string(done.error()));
}

void NodeRoleRepair::release_limits(ports::Duration settled) {
  if (settled < kCleanUpDelay) return;
  if (const auto done = release_standby_limits(within(context_, kSettingsTimeout)); !done)
    context_.log.warn("cannot reset the limits taken over from the primary: {}",
                      to_string(done.error()));
}

}  // namespace pgmahout::act
