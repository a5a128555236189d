#include "node/act/failover/failover.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "decide/present_primary.hpp"
#include "model/names.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/failover/failover_record.hpp"
#include "node/act/failover/locked_standbys.hpp"
#include "node/act/failover/old_primary.hpp"
#include "node/act/failover/promote.hpp"
#include "node/act/journal.hpp"
#include "node/act/network/lost_hosts.hpp"
#include "node/act/replication/slots.hpp"
#include "node/act/replication/synchronous_standbys.hpp"
#include "node/act/witness/catch_up.hpp"
#include "node/decide/election.hpp"
#include "node/observe/server.hpp"
#include "plan/failover_plan.hpp"
#include "settings/timers.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kFailoverPoll{100};
constexpr ports::Duration kMinPollTimeout{500};
constexpr ports::Duration kMaxPollTimeout{2000};
// Enough for a server with little to recover. A standby may recover for hours.
constexpr ports::Duration kStartingServerWait{3000};
constexpr ports::Duration kStoppedServerTimeout{3000};
// No other failover can promote sooner than this after an observation.
constexpr ports::Duration kObservationLifetime{2000};

// One run of a failover: its sequence, and the steps of its plans.
class FailoverRun {
 public:
  FailoverRun(const Context& context, const decide::PgpoolCall& call,
              const settings::Timers& timers);

  [[nodiscard]] model::Result<void> run(const MayReplace& may_replace);

 private:
  [[nodiscard]] model::Observation poll() const;
  [[nodiscard]] model::Observation observe_locked() const;
  [[nodiscard]] model::NodeState observe_witness(const model::Node& witness) const;
  void poll_and_decide();
  void wait_for_starting_servers();
  [[nodiscard]] bool is_waited_for(const model::NodeState& each) const;
  [[nodiscard]] model::NodeState with_former_primary(model::NodeState state) const;
  [[nodiscard]] decide::FailoverDecision decide(const model::Observation& seen) const;
  void note_whom_they_follow(const model::Observation& locked);
  [[nodiscard]] model::Result<bool> is_done_already();
  [[nodiscard]] model::Error refusal(const std::string& reason) const;
  [[nodiscard]] model::Result<void> replace();
  [[nodiscard]] model::Result<void> elect_and_promote();
  [[nodiscard]] model::Result<void> catch_up();
  void drop(const model::Error& error);
  [[nodiscard]] decide::Election elect(const model::Observation& frozen) const;
  [[nodiscard]] std::string veto_reason(const decide::Election& election,
                                        const model::Observation& frozen) const;
  void give_up();
  [[nodiscard]] model::Result<void> refuse(const std::string& reason);

  [[nodiscard]] model::Result<void> carry_out(const plan::Plan& plan);
  [[nodiscard]] model::Result<void> perform(const plan::Step& step);
  void log_step(const plan::Step& step, const model::Result<void>& result) const;
  [[nodiscard]] model::Result<void> settle(int id);

  [[nodiscard]] const model::Node& node(int id) const { return context_.cluster.at(id); }
  [[nodiscard]] std::set<int> silent_hosts() const;
  void write_record(const decide::Election& election) const;
  [[nodiscard]] FailoverRecord draft_record(const decide::Election& election) const;

  const Context& context_;
  const decide::PgpoolCall& call_;
  const settings::Timers& timers_;
  ports::Duration poll_timeout_;  ///< a node's time to answer, as short as Pgpool-II's
  Journal journal_;
  ports::TimePoint began_;
  model::Observation seen_;
  ports::TimePoint polled_at_;
  decide::FailoverDecision decision_;
  OldPrimary old_primary_;
  LockedStandbys standbys_;
  /// The new primary's history, once it has answered.
  std::optional<model::TimelineHistory> new_history_;
  bool secured_ = false;  ///< at least some standbys may be frozen
  int winner_ = -1;
  model::Timeline claim_;  ///< that the winner will begin
  FailoverRecord draft_;   ///< as far as it is known before the promotion
};

FailoverRun::FailoverRun(const Context& context, const decide::PgpoolCall& call,
                         const settings::Timers& timers)
    : context_(context),
      call_(call),
      timers_(timers),
      poll_timeout_(std::clamp(timers.connect_timeout, kMinPollTimeout, kMaxPollTimeout)),
      journal_(context, "failover"),
      began_(context.deadline.clock().now()),
      old_primary_(context, call.node_id, seen_, timers, journal_.id()),
      standbys_(context, call.node_id, seen_) {}

model::Observation FailoverRun::poll() const {
  auto seen = poll_servers(context_, poll_timeout_, lost_hosts(context_));
  for (const auto& each : seen.nodes) context_.log.info("observed {}", observe::to_string(each));
  return seen;
}

// A frozen standby still counts as a follower of its old primary: it has confirmed that primary's
// commits.
model::NodeState FailoverRun::with_former_primary(model::NodeState state) const {
  const auto& before = seen_.at(state.id).server;
  if (before && state.server && state.server->frozen)
    state.server->follows = before->confirmed_to();
  return state;
}

model::NodeState FailoverRun::observe_witness(const model::Node& witness) const {
  if (!secured_) return seen_.at(witness.id);
  model::Result<model::ServerState> answer =
      std::unexpected(model::Error{.what = "its WAL receipt is not stopped", .node = witness.name});
  if (const auto frozen = standbys_.frozen_witness()) answer = *frozen;
  return with_former_primary(observe::node_state(context_.cluster, witness, answer));
}

// Observes the nodes for the election.
// - A locked standby is asked over the session that holds its lock.
// - Any other standby that may lead counts as silent: another failover may promote it.
// - The witness counts with its answer to the freeze.
// - A writer is asked again: no standby may be promoted beside it.
// - After a long wait, all other nodes are asked whether they accept writes by now.
model::Observation FailoverRun::observe_locked() const {
  const bool is_old = context_.deadline.clock().now() - polled_at_ > kObservationLifetime;
  const auto ask = [&](const model::Node& node) {
    model::Result<model::ServerState> answer = std::unexpected(
        model::Error{.what = "this failover holds no lock on it", .node = node.name});
    if (node.witness) return observe_witness(node);
    if (const auto& before = seen_.at(node.id); before.is_standby() && !node.may_lead())
      answer = *before.server;
    ports::SqlSession* session = standbys_.session(node.id);
    const bool wrote = seen_.at(node.id).accepts_writes();
    if (wrote || (is_old && session == nullptr && node.id != call_.node_id)) {
      auto fresh = ask_server(context_, node, poll_timeout_);
      if (wrote || (fresh && !fresh->in_recovery)) answer = std::move(fresh);
    }
    if (standbys_.takes_part(node.id))
      answer = observe::ask_server(*session, context_.deadline.within(poll_timeout_));
    auto state = with_former_primary(observe::node_state(context_.cluster, node, answer));
    state.rejects = false;  // the lock decides who takes part
    return state;
  };
  model::Observation seen{ports::at_once(context_.runner, context_.cluster.nodes, ask)};
  for (const auto& each : seen.nodes) context_.log.info("compared {}", observe::to_string(each));
  return seen;
}

model::Result<void> FailoverRun::run(const MayReplace& may_replace) {
  poll_and_decide();
  if (decision_.action == decide::FailoverAction::replace) wait_for_starting_servers();
  // A standby speaks for the primary only while it hears new messages. Those from before the fault
  // expire.
  const auto patience = context_.deadline.within(settings::hearing_age(timers_) + poll_timeout_);
  const auto decided = [&] {
    if (decision_.action == decide::FailoverAction::wait) poll_and_decide();
    return decision_.action != decide::FailoverAction::wait;
  };
  if (decision_.action == decide::FailoverAction::wait)
    (void)ports::wait_until(decided, patience, kFailoverPoll);
  if (decision_.action == decide::FailoverAction::nothing) return {};
  if (decision_.action == decide::FailoverAction::wait) return refuse(decision_.reason);
  if (decision_.old_primary_answers && may_replace)
    if (auto allowed = may_replace(node(call_.node_id)); !allowed) return allowed;
  return replace();
}

// A starting server may have been promoted earlier, and be primary in a moment. A crashed standby
// is restarted in place, and the proof may need it. Waiting costs less than a refusal.
bool FailoverRun::is_waited_for(const model::NodeState& each) const {
  if (each.id == call_.node_id || !each.silence || !each.may_lead) return false;
  if (ports::is_starting(*each.silence)) return true;
  return observe::is_refused(*each.silence) &&
         decide::too_few_standbys(seen_, call_.node_id, context_.cluster.replication);
}

void FailoverRun::wait_for_starting_servers() {
  const auto starts = [&](const model::NodeState& each) { return is_waited_for(each); };
  const auto all_started = [&] {
    if (std::ranges::none_of(seen_.nodes, starts)) return true;
    poll_and_decide();
    return false;
  };
  (void)ports::wait_until(all_started, context_.deadline.within(kStartingServerWait),
                          kFailoverPoll);
}

void FailoverRun::poll_and_decide() {
  const auto asked = context_.deadline.clock().now();
  seen_ = poll();
  polled_at_ = asked;
  old_primary_.note_observation(asked);
  decision_ = decide(seen_);
  context_.log.info("decision: {}", decision_.reason);
}

decide::FailoverDecision FailoverRun::decide(const model::Observation& seen) const {
  return decide::decide_failover(call_, seen, context_.cluster.replication,
                                 settings::hearing_age(timers_).count());
}

// The previous holder of the lock may have sent the standbys to its winner. A freeze must remember
// that one, or giving up would send them back to the primary before it.
void FailoverRun::note_whom_they_follow(const model::Observation& locked) {
  for (auto& each : seen_.nodes) {
    const auto& now = locked.at(each.id).server;
    if (!each.server || !now || now->frozen || !standbys_.takes_part(each.id)) continue;
    each.server->follows = now->follows;
    each.server->follows_host = now->follows_host;
  }
}

// The previous holder of the failover lock may have finished the job.
model::Result<bool> FailoverRun::is_done_already() {
  const auto now = observe_locked();
  note_whom_they_follow(now);
  const auto again = decide(now);
  if (again.action == decide::FailoverAction::replace) return false;
  context_.log.info("decision: {}", again.reason);
  if (again.action == decide::FailoverAction::wait) return std::unexpected(refusal(again.reason));
  winner_ = again.present_primary;
  // A primary that this failover has stopped needs a successor.
  if (winner_ < 0) return !old_primary_.is_fenced();
  if (auto done = carry_out(plan::follow_other(winner_, call_.node_id, now)); !done)
    return std::unexpected(done.error());
  return true;
}

// The hosts that the guard reports as silent, and those that did not answer just now. The guard
// notices a partition only after a while.
std::set<int> FailoverRun::silent_hosts() const {
  auto silent = lost_hosts(context_);
  for (const auto& each : seen_.nodes)
    if (each.silence && observe::is_out_of_reach(*each.silence)) silent.insert(each.id);
  return silent;
}

model::Result<void> FailoverRun::replace() {
  const auto& replication = context_.cluster.replication;
  const auto nodes = context_.cluster.nodes.size();
  const auto objection = decide::too_few_hosts(replication, silent_hosts().size(), nodes);
  if (!objection.empty()) return refuse(objection);
  // All may only be busy. A fence would then stop the one server that can go on.
  const auto& silence = seen_.at(call_.node_id).silence;
  const bool has_no_candidate = std::ranges::none_of(seen_.nodes, &model::NodeState::is_candidate);
  // Nor is a witness frozen without the lock on a standby.
  if (has_no_candidate && ((silence && silence->kind == model::ErrorKind::no_answer) ||
                           context_.cluster.witness() != nullptr))
    return refuse("no standby answers");
  if (auto locked = standbys_.lock(); !locked) return locked;
  const auto done = is_done_already();
  if (!done) return std::unexpected(done.error());
  if (*done) return {};
  secured_ = true;
  const auto secured = carry_out(plan::secure(call_.node_id, decision_.old_primary_answers, seen_));
  if (secured) return elect_and_promote();
  give_up();
  return secured;
}

decide::Election FailoverRun::elect(const model::Observation& frozen) const {
  return decide::elect({.frozen = frozen,
                        .lost_id = call_.node_id,
                        .proposed_id = call_.new_main_id,
                        .replication = context_.cluster.replication,
                        .old_primary_end = old_primary_.end(),
                        .is_wish = call_.is_wish});
}

// The agents of stopped nodes are asked only where the election has no proof.
std::string FailoverRun::veto_reason(const decide::Election& election,
                                     const model::Observation& frozen) const {
  if (!election.promote) return election.reason;
  decide::VetoQuestion question{.election = election,
                                .before = seen_,
                                .frozen = frozen,
                                .lost_id = call_.node_id,
                                .replication = context_.cluster.replication,
                                .unfrozen = standbys_.unfrozen(),
                                .lost_is_fenced = old_primary_.is_fenced(),
                                .lost_was_fenced_before = old_primary_.was_fenced_before()};
  for (auto& each : question.before.nodes) {
    if (election.verdict.loss == model::Loss::none) break;
    if (each.id == call_.node_id || !each.may_lead || !each.silence ||
        observe::is_out_of_reach(*each.silence))
      continue;
    each.stopped = ask_stopped_server(context_, node(each.id), kStoppedServerTimeout);
    if (!each.stopped && came_up(context_, node(each.id))) question.just_started = each.name;
  }
  question.dropped = standbys_.dropped();
  if (const auto* claimant = decide::open_claim(question))
    question.before.nodes.at(static_cast<std::size_t>(claimant->id)).stopped =
        ask_stopped_server(context_, node(claimant->id), kStoppedServerTimeout);
  question.silent_hosts = silent_hosts();
  return decide::veto(question);
}

// A standby that lost its lock may be promoted by another failover, so it no longer counts. Its
// failure says nothing against the winner.
void FailoverRun::drop(const model::Error& error) {
  const auto* left = context_.cluster.find(error.node);
  standbys_.drop(left == nullptr ? winner_ : left->id);
}

// If a person allows a loss, the election goes on without the witness.
model::Result<void> FailoverRun::catch_up() {
  const auto done = carry_out(plan::catch_up(winner_));
  if (done) return {};
  if (context_.cluster.replication.durability == model::Durability::required)
    return refuse(node(winner_).name + " lacks WAL that the witness has acknowledged, and cannot " +
                  "catch up: " + done.error().what);
  standbys_.drop(context_.cluster.witness()->id);
  return {};
}

// A candidate that fails before its promotion begins is dropped. The election is then repeated,
// because the proof held for that candidate only.
model::Result<void> FailoverRun::elect_and_promote() {
  while (!context_.deadline.over()) {
    const auto settled = is_done_already();
    if (!settled) return std::unexpected(settled.error());
    if (*settled) return {};
    const auto frozen = observe_locked();
    const auto election = elect(frozen);
    if (const auto reason = veto_reason(election, frozen); !reason.empty()) return refuse(reason);
    winner_ = election.candidates.front();
    if (election.lacks_wal) {
      if (auto done = catch_up(); !done) return done;
      continue;
    }
    claim_ = {frozen.at(winner_).server->timeline.number + 1};
    new_history_.reset();
    draft_ = draft_record(election);
    context_.log.info("node={} is elected: {}", node(winner_).name, election.reason);
    const auto done = carry_out(plan::promote(winner_, call_.node_id, frozen));
    if (done) write_record(election);
    if (done || done.error().kind == model::ErrorKind::incomplete) return done;
    context_.log.error("node={} not promoted: {}", node(winner_).name, to_string(done.error()));
    drop(done.error());
  }
  return refuse("the time is up");
}

// A standby that stays frozen here is repointed by its guard or by the next failover.
void FailoverRun::give_up() {
  if (const auto done = carry_out(plan::give_up(call_.node_id, old_primary_.is_fenced(), seen_));
      !done)
    context_.log.warn("a node stays cut off: {}", to_string(done.error()));
}

model::Result<void> FailoverRun::refuse(const std::string& reason) {
  journal_.note({{"refused", reason}});
  if (secured_) give_up();
  return std::unexpected(refusal(reason));
}

model::Error FailoverRun::refusal(const std::string& reason) const {
  std::string hint = "it is tried again when a missing node answers";
  if (context_.cluster.replication.durability == model::Durability::required)
    hint += "; to give up what cannot be proven instead, set pgmahout_durability to preferred";
  return {.kind = model::ErrorKind::refused,
          .what = "nobody is promoted: " + reason,
          .hint = std::move(hint)};
}

FailoverRecord FailoverRun::draft_record(const decide::Election& election) const {
  return {.from = node(call_.node_id).name,
          .to = node(winner_).name,
          .why = decision_.old_primary_answers ? ordered_change(node(call_.node_id).name)
                                               : decision_.reason,
          .verdict = election.verdict,
          .heard = old_primary_.last_heard(),
          .began = began_,
          .ended = context_.deadline.clock().now()};
}

void FailoverRun::write_record(const decide::Election& election) const {
  auto made = draft_;
  if (!election.has_all_wal) made.verdict = for_all_commits(context_, node(winner_), made.verdict);
  made.history = new_history_;
  made.ended = context_.deadline.clock().now();
  context_.log.info("node={} is primary now; lost: {} ({})", made.to,
                    model::name_of(made.verdict.loss), made.verdict.reason);
  auto line = to_json(made);
  close_gap(context_, node(winner_), line, context_.deadline.clock().uptime());
  journal_.note(line);
}

// How each step of a failover's plans is done.

model::Result<void> FailoverRun::carry_out(const plan::Plan& plan) {
  for (const auto& stage : plan::stages(plan)) {
    const auto results = ports::at_once(context_.runner, stage,
                                        [&](const plan::Step& step) { return perform(step); });
    for (std::size_t index = 0; index < stage.size(); ++index) {
      log_step(stage[index], results[index]);
      if (results[index] && stage[index].kind == plan::StepKind::promote) context_.on_primary();
      if (stage[index].kind == plan::StepKind::freeze)
        standbys_.note_freeze(stage[index].node, results[index]);
      if (!results[index] && stage[index].weight == plan::Weight::needed) return results[index];
    }
  }
  return {};
}

void FailoverRun::log_step(const plan::Step& step, const model::Result<void>& result) const {
  const std::string kind = plan::to_string(step.kind);
  const std::string& name = node(step.node).name;
  journal_.note(
      {{"step", kind}, {"node", name}, {"outcome", result ? "done" : result.error().what}});
  if (result)
    context_.log.info("step={} node={} done", kind, name);
  else
    context_.log.warn("step={} node={} {}", kind, name, to_string(result.error()));
}

model::Result<void> FailoverRun::perform(const plan::Step& step) {
  switch (step.kind) {
    case plan::StepKind::fence:
      return old_primary_.fence({.answers = decision_.old_primary_answers,
                                 .frozen_standbys = standbys_.frozen_count(),
                                 .observe = [this] { return observe_locked(); }});
    case plan::StepKind::freeze:
      return standbys_.freeze_one(step.node);
    case plan::StepKind::unfreeze:
      return standbys_.unfreeze(step.node);
    case plan::StepKind::release:
      return old_primary_.release();
    case plan::StepKind::catch_up:
      return witness::catch_up(context_, *standbys_.session(step.node), node(step.node),
                               standbys_.frozen_witness().value_or(model::ServerState{}).receive);
    case plan::StepKind::slots:
      return make_peer_slots(context_, *standbys_.session(step.node), node(step.node));
    case plan::StepKind::synchronous:
      return set_synchronous_names(context_, *standbys_.session(step.node), node(step.node));
    case plan::StepKind::promote:
      return standbys_.promote_winner(step.node, claim_, to_json(draft_));
    case plan::StepKind::repoint:
      return standbys_.follow_winner(step.node, winner_);
    case plan::StepKind::settle:
      return settle(step.node);
  }
  return {};
}

model::Result<void> FailoverRun::settle(int id) {
  auto history = settle_as_primary(context_, node(id));
  if (!history) return std::unexpected(history.error());
  new_history_ = std::move(*history);
  return {};
}

model::Result<void> run_manual_failover(const Context& context, const ManualFailover& wanted) {
  const decide::PgpoolCall call{.node_id = wanted.lost.id,
                                .host = wanted.lost.address,
                                .new_main_id = wanted.to == nullptr ? -1 : wanted.to->id,
                                .old_primary_id = wanted.lost.id,
                                .is_wish = true};
  if (!wanted.allow_data_loss) return failover(context, call);
  model::Cluster relaxed = context.cluster;
  relaxed.replication.durability = model::Durability::preferred;
  return failover(with_cluster(context, relaxed), call);
}

}  // namespace

model::Result<void> failover(const Context& context, const decide::PgpoolCall& call,
                             const MayReplace& may_replace) {
  const auto timers = settings::effective_timers(context.cluster);
  if (!timers) return std::unexpected(timers.error());
  return FailoverRun(context, call, *timers).run(may_replace);
}

model::Result<ManualFailoverOutcome> failover_by_hand(const Context& context,
                                                      const ManualFailover& wanted) {
  const auto before = last_change(context);
  if (auto done = run_manual_failover(context, wanted); !done) return std::unexpected(done.error());
  const auto seen = poll_for_primary(context, wanted.lost.id);
  const auto* primary = decide::present_primary(seen, context.cluster.replication, wanted.lost.id);
  if (primary == nullptr)
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::failed,
        .what = "nobody was promoted: there is nothing to fail over",
        .hint = "see pgmahout status: another node may be primary already, or about to be"});
  auto after = last_change(context);
  if (before && after && before->at == after->at) after.reset();
  return ManualFailoverOutcome{.primary = context.cluster.find(primary->name), .record = after};
}

}  // namespace pgmahout::act
