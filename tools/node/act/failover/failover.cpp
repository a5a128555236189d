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
#include "node/act/failover/certificate.hpp"
#include "node/act/failover/freeze.hpp"
#include "node/act/failover/lock.hpp"
#include "node/act/failover/promote.hpp"
#include "node/act/failover/silence.hpp"
#include "node/act/fence.hpp"
#include "node/act/journal.hpp"
#include "node/act/lost_hosts.hpp"
#include "node/act/repoint.hpp"
#include "node/act/report_self.hpp"
#include "node/act/synchronous_standbys.hpp"
#include "node/decide/election.hpp"
#include "node/observe/server.hpp"
#include "plan/failover_plan.hpp"
#include "ports/agent/client.hpp"
#include "ports/agent/wire.hpp"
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

constexpr ports::Duration kFreezeTimeout{3000};
constexpr ports::Duration kOrderlyFenceTimeout{10000};
constexpr ports::Duration kMinSilentFenceTimeout{1000};
constexpr ports::Duration kMaxSilentFenceTimeout{3000};
constexpr ports::Duration kLateStartWait{1000};
constexpr ports::Duration kFencedServerTimeout{1000};
constexpr ports::Duration kFencePoll{50};

bool refuses_connections(const model::NodeState& node) {
  return node.silence && observe::is_refused(*node.silence);
}

// A standby that cannot be frozen, as with a full disk, would confirm the old primary's commits
// again. It counts as silent.
bool cannot_be_frozen(const plan::Step& step, const model::Result<void>& result) {
  return step.kind == plan::StepKind::freeze && !result &&
         result.error().kind == model::ErrorKind::failed;
}

model::Error still_writes(model::Error error) {
  error.kind = model::ErrorKind::refused;
  error.what =
      "the old primary still accepts writes and cannot be stopped, or is just starting, so nobody "
      "is promoted: " +
      error.what;
  error.hint = "stop PostgreSQL there by hand; then detach the node again";
  return error;
}

// Fences a node whose sshd refuses the login: its PostgreSQL runs the agent with that request.
// Returns once the server refuses connections. The end of its WAL stays unknown. After an error of
// kind no_answer the server may still run.
// The stop ends the session that starts the agent, hence setsid. COPY doubles backslashes, but the
// request has none.
model::Result<void> fence_by_sql(const Context& context, const model::Node& node,
                                 nlohmann::json request) {
  request["version"] = agent::kProtocolVersion;
  const auto target = superuser_at(context, node);
  const std::string program = "setsid -f " + context.layout.libexec + "/node";
  const auto started = ports::query(context.sql, target,
                                    {"COPY (SELECT " + ports::sql_literal(request.dump()) +
                                         ") TO PROGRAM " + ports::sql_literal(program),
                                     {}},
                                    context.deadline);
  if (!started) return std::unexpected(started.error());
  const auto is_down = [&] {
    const auto state =
        observe::ask_server(context.sql, target, context.deadline.within(kFencedServerTimeout));
    return !state && observe::is_refused(state.error());
  };
  if (ports::wait_until(is_down, context.deadline, kFencePoll)) return {};
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::no_answer,
                   .what = "its agent was started by SQL, but the server still runs",
                   .node = node.name});
}

// One run of a failover: its sequence, and the steps of its plans.
class FailoverRun {
 public:
  FailoverRun(const Context& context, const decide::PgpoolCall& call,
              const settings::Timers& timers);

  [[nodiscard]] model::Result<void> run(const MayReplace& may_replace);

 private:
  [[nodiscard]] model::Observation poll() const;
  [[nodiscard]] model::Observation observe_locked() const;
  void poll_and_decide();
  void wait_for_starting_servers();
  [[nodiscard]] bool is_waited_for(const model::NodeState& each) const;
  [[nodiscard]] model::NodeState with_former_primary(model::NodeState state) const;
  [[nodiscard]] decide::FailoverDecision decide(const model::Observation& seen) const;
  [[nodiscard]] model::Result<bool> is_done_already();
  [[nodiscard]] model::Error refusal(const std::string& reason) const;
  [[nodiscard]] model::Result<void> replace();
  [[nodiscard]] model::Result<void> elect_and_promote();
  void drop(const model::Error& error);
  [[nodiscard]] decide::Election elect(const model::Observation& frozen) const;
  [[nodiscard]] std::string veto_reason(const decide::Election& election,
                                        const model::Observation& frozen) const;
  void give_up();
  [[nodiscard]] model::Result<void> refuse(const std::string& reason);

  [[nodiscard]] model::Result<void> carry_out(const plan::Plan& plan);
  [[nodiscard]] model::Result<void> perform(const plan::Step& step);
  void log_step(const plan::Step& step, const model::Result<void>& result) const;
  [[nodiscard]] model::Result<void> freeze_one(int id);
  [[nodiscard]] model::Result<void> repoint_locked(const Context& context, int id,
                                                   const model::Node& primary) const;
  [[nodiscard]] model::Result<void> fence_lost();
  [[nodiscard]] bool fence_without_ssh(const model::Node& lost,
                                       const nlohmann::json& request) const;
  [[nodiscard]] model::Result<void> release_lost();
  [[nodiscard]] std::set<int> silent_hosts() const;
  [[nodiscard]] bool came_up(const model::Node& silent) const;
  [[nodiscard]] bool stays_down(const model::Node& lost) const;
  [[nodiscard]] bool is_host_gone() const;
  [[nodiscard]] bool is_powerless() const;
  [[nodiscard]] ports::Duration until_silent() const;
  [[nodiscard]] ports::Duration silent_fence_timeout() const;
  [[nodiscard]] model::Result<void> wait_until_silent();
  [[nodiscard]] model::Result<void> promote_winner(int id);
  void let_others_follow();
  [[nodiscard]] model::Result<void> follow_winner(int id) const;
  void freeze_again();
  [[nodiscard]] model::Result<void> settle(int id);

  [[nodiscard]] const model::Node& node(int id) const;
  [[nodiscard]] const model::Node& followed_by(int standby) const;
  void certify(const decide::Election& election, int winner) const;
  [[nodiscard]] Certificate certificate(const decide::Election& election, int winner) const;

  const Context& context_;
  const decide::PgpoolCall& call_;
  const settings::Timers& timers_;
  ports::Duration poll_timeout_;  ///< a node's time to answer, as short as Pgpool-II's
  Journal journal_;
  Silence silence_;
  ports::TimePoint began_;
  model::Observation seen_;
  ports::TimePoint polled_at_;
  decide::FailoverDecision decision_;
  FailoverLock lock_;
  std::set<int> dropped_;  ///< standbys that could not be promoted
  std::set<int> frozen_;
  std::set<int> unfrozen_;   ///< standbys that could not be frozen
  std::set<int> following_;  ///< standbys that follow the winner already
  std::optional<model::WalPosition> old_primary_end_;
  /// The new primary's history, once it has answered.
  std::optional<model::TimelineHistory> new_history_;
  bool secured_ = false;       ///< at least some standbys may be frozen
  bool fenced_first_ = false;  ///< this failover was the first to fence the lost node
  bool is_fenced_ = false;     ///< this failover has stopped the lost node
  int winner_ = -1;
  model::Timeline claim_;  ///< that the winner will begin
};

FailoverRun::FailoverRun(const Context& context, const decide::PgpoolCall& call,
                         const settings::Timers& timers)
    : context_(context),
      call_(call),
      timers_(timers),
      poll_timeout_(std::clamp(timers.connect_timeout, kMinPollTimeout, kMaxPollTimeout)),
      journal_(context, "failover"),
      silence_(timers.wal_receiver_timeout),
      began_(context.deadline.clock().now()) {}

const model::Node& FailoverRun::node(int id) const { return context_.cluster.at(id); }

// The node that a standby followed before any failover froze it; if unknown, the lost node.
const model::Node& FailoverRun::followed_by(int standby) const {
  const auto& server = seen_.at(standby).server;
  const auto* followed = server ? context_.cluster.find(server->confirmed_to()) : nullptr;
  return followed == nullptr ? node(call_.node_id) : *followed;
}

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

// Observes the nodes for the election.
// - A locked standby is asked over the session that holds its lock.
// - Any other standby counts as silent: another failover may promote it.
// - A writer is asked again: no standby may be promoted beside it.
// - After a long wait, all other nodes are asked whether they accept writes by now.
model::Observation FailoverRun::observe_locked() const {
  const bool is_old = context_.deadline.clock().now() - polled_at_ > kObservationLifetime;
  const auto ask = [&](const model::Node& node) {
    model::Result<model::ServerState> answer = std::unexpected(
        model::Error{.what = "this failover holds no lock on it", .node = node.name});
    ports::SqlSession* session = lock_.at(node.id);
    const bool wrote = seen_.at(node.id).accepts_writes();
    if (wrote || (is_old && session == nullptr && node.id != call_.node_id)) {
      auto fresh = ask_server(context_, node, poll_timeout_);
      if (wrote || (fresh && !fresh->in_recovery)) answer = std::move(fresh);
    }
    if (session != nullptr && !dropped_.contains(node.id) && !unfrozen_.contains(node.id))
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
  // A witness counts only while it hears new messages. Those from before the fault expire.
  const auto patience = context_.deadline.within(settings::witness_age(timers_) + poll_timeout_);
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
  if (each.id == call_.node_id || !each.silence) return false;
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
  silence_.add_observation(seen_, asked);
  decision_ = decide(seen_);
  context_.log.info("decision: {}", decision_.reason);
}

decide::FailoverDecision FailoverRun::decide(const model::Observation& seen) const {
  return decide::decide_failover(call_, seen, context_.cluster.replication,
                                 settings::witness_age(timers_).count());
}

// The previous holder of the failover lock may have finished the job.
model::Result<bool> FailoverRun::is_done_already() {
  const auto now = observe_locked();
  const auto again = decide(now);
  if (again.action == decide::FailoverAction::replace) return false;
  context_.log.info("decision: {}", again.reason);
  if (again.action == decide::FailoverAction::wait) return std::unexpected(refusal(again.reason));
  winner_ = again.present_primary;
  // A primary that this failover has stopped needs a successor.
  if (winner_ < 0) return !is_fenced_;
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
  if (silence && silence->kind == model::ErrorKind::no_answer &&
      std::ranges::none_of(seen_.nodes, &model::NodeState::is_standby))
    return refuse("no standby answers");
  auto lock = FailoverLock::take(context_, seen_, call_.node_id);
  if (!lock) return std::unexpected(lock.error());
  lock_ = std::move(*lock);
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
                        .old_primary_end = old_primary_end_});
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
                                .unfrozen = unfrozen_,
                                .lost_is_fenced = is_fenced_,
                                .lost_was_fenced_before = is_fenced_ && !fenced_first_};
  for (auto& each : question.before.nodes) {
    if (election.verdict.loss == model::Loss::none) break;
    if (each.id == call_.node_id || !each.silence || observe::is_out_of_reach(*each.silence))
      continue;
    each.stopped = ask_stopped_server(context_, node(each.id), kStoppedServerTimeout);
    if (!each.stopped && came_up(node(each.id))) question.just_started = each.name;
  }
  question.dropped = dropped_;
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
  dropped_.insert(left == nullptr ? winner_ : left->id);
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
    claim_ = {frozen.at(winner_).server->timeline.number + 1};
    new_history_.reset();
    context_.log.info("node={} is elected: {}", node(winner_).name, election.reason);
    const auto done = carry_out(plan::promote(winner_, call_.node_id, frozen));
    if (done) certify(election, winner_);
    if (done || done.error().kind == model::ErrorKind::incomplete) return done;
    context_.log.error("node={} not promoted: {}", node(winner_).name, to_string(done.error()));
    drop(done.error());
    freeze_again();
  }
  return refuse("the time is up");
}

// A standby that stays frozen here is repointed by its guard or by the next failover.
void FailoverRun::give_up() {
  if (const auto done = carry_out(plan::give_up(call_.node_id, is_fenced_, seen_)); !done)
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

Certificate FailoverRun::certificate(const decide::Election& election, int winner) const {
  return {.from = node(call_.node_id).name,
          .to = node(winner).name,
          .why = decision_.old_primary_answers
                     ? "a change was ordered while " + node(call_.node_id).name + " accepted writes"
                     : decision_.reason,
          .verdict = election.has_all_wal
                         ? election.verdict
                         : for_all_commits(context_, node(winner), election.verdict),
          .history = new_history_,
          .heard = silence_.last_heard(),
          .began = began_,
          .ended = context_.deadline.clock().now()};
}

void FailoverRun::certify(const decide::Election& election, int winner) const {
  const auto made = certificate(election, winner);
  context_.log.info("node={} is primary now; lost: {} ({})", node(winner).name,
                    model::name_of(made.verdict.loss), made.verdict.reason);
  journal_.note(to_json(made));
}

// How each step of a failover's plans is done.

model::Result<void> FailoverRun::carry_out(const plan::Plan& plan) {
  for (const auto& stage : plan::stages(plan)) {
    const auto results = ports::at_once(context_.runner, stage,
                                        [&](const plan::Step& step) { return perform(step); });
    for (std::size_t index = 0; index < stage.size(); ++index) {
      log_step(stage[index], results[index]);
      if (results[index] && stage[index].kind == plan::StepKind::promote) context_.on_primary();
      if (results[index] && stage[index].kind == plan::StepKind::freeze)
        frozen_.insert(stage[index].node);
      if (cannot_be_frozen(stage[index], results[index])) unfrozen_.insert(stage[index].node);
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
      return fence_lost();
    case plan::StepKind::freeze:
      return freeze_one(step.node);
    case plan::StepKind::unfreeze:
      return repoint_locked(context_, step.node, followed_by(step.node));
    case plan::StepKind::release:
      return release_lost();
    case plan::StepKind::slots:
      return make_peer_slots(context_, *lock_.at(step.node), node(step.node));
    case plan::StepKind::synchronous:
      return set_synchronous_names(context_, *lock_.at(step.node), node(step.node));
    case plan::StepKind::promote:
      return promote_winner(step.node);
    case plan::StepKind::repoint:
      return follow_winner(step.node);
    case plan::StepKind::settle:
      return settle(step.node);
  }
  return {};
}

model::Result<void> FailoverRun::freeze_one(int id) {
  ports::SqlSession* session = lock_.at(id);
  const auto& seen = seen_.at(id).server;
  if (session != nullptr)
    return freeze(*session, seen ? seen->follows_host : "",
                  context_.deadline.within(kFreezeTimeout));
  return std::unexpected(model::Error{.kind = model::ErrorKind::no_answer,
                                      .what = "it did not answer any more",
                                      .node = node(id).name});
}

// A failover repoints a standby only over the session that holds its lock. Once that session is
// gone, a second failover may have frozen the standby, and rely on it to confirm nothing.
model::Result<void> FailoverRun::repoint_locked(const Context& context, int id,
                                                const model::Node& primary) const {
  if (ports::SqlSession* session = lock_.at(id))
    return repoint(context, *session, node(id), primary);
  return std::unexpected(
      model::Error{.what = "this failover holds no lock on it", .node = node(id).name});
}

// Without the agent, a primary that answers is known to run. A silent one is known to be stopped
// only if its port refuses connections.
model::Result<void> FailoverRun::fence_lost() {
  const auto& lost = node(call_.node_id);
  const bool answers = decision_.old_primary_answers;
  if (is_powerless() && is_host_gone()) {
    context_.log.info("node={} is out of reach, and no commit of it is confirmed", lost.name);
    return {};
  }
  const nlohmann::json request{{"operation", "fence"},
                               {"mode", answers ? "orderly" : "immediate"},
                               {"reason", "it was replaced as primary"},
                               {"for", journal_.id()}};
  const auto answer = ask_agent(
      within(context_, answers ? kOrderlyFenceTimeout : silent_fence_timeout()), lost, request);
  if (answer) {
    const auto outcome = outcome_from_json(*answer);
    is_fenced_ = true;
    // A node that was fenced earlier may have a successor that is out of sight. So the end of its
    // WAL proves nothing, and this failover must not unfence it.
    fenced_first_ = !outcome.was_fenced;
    if (fenced_first_) old_primary_end_ = outcome.end;
    return {};
  }
  context_.log.warn("node={} not fenced: {}", lost.name, to_string(answer.error()));
  if (answers && fence_without_ssh(lost, request)) return {};
  if (answers) return std::unexpected(still_writes(answer.error()));
  if (is_powerless()) {
    context_.log.info("node={} may live, but no commit of it is confirmed any more", lost.name);
    return {};
  }
  if (stays_down(lost)) return {};
  if (auto waited = wait_until_silent(); !waited) return waited;
  if (!came_up(lost)) return {};
  return std::unexpected(still_writes(answer.error()));
}

// A fence by SQL cannot be undone without SSH. So it is used only if enough standbys answer for a
// promotion.
bool FailoverRun::fence_without_ssh(const model::Node& lost, const nlohmann::json& request) const {
  if (decide::too_few_standbys(seen_, lost.id, context_.cluster.replication)) return false;
  const auto done = fence_by_sql(within(context_, kOrderlyFenceTimeout), lost, request);
  if (!done)
    context_.log.warn("node={} not fenced by SQL either: {}", lost.name, to_string(done.error()));
  return done.has_value();
}

// The server may have started since it was observed, or be starting now.
bool FailoverRun::came_up(const model::Node& silent) const {
  model::NodeState state;
  const auto poll = [&] {
    state = poll_server(context_, silent, kLostHostTimeout);
    return !state.silence || !ports::is_starting(*state.silence);
  };
  const bool settled =
      ports::wait_until(poll, context_.deadline.within(kLateStartWait), ports::Duration{50});
  return !settled || state.accepts_writes() || state.rejects;
}

model::Result<void> FailoverRun::release_lost() {
  const auto& lost = node(call_.node_id);
  const char* lift =
      fenced_first_ && decide::is_followed_alone(seen_, call_.node_id) ? "unfence" : "release";
  const auto lifted = ask_agent(context_, lost, {{"operation", lift}, {"for", journal_.id()}});
  if (!lifted) return std::unexpected(lifted.error());
  return model::without_value(ask_agent(context_, lost, {{"operation", "start"}}));
}

// A server may have passed its gate just before the freeze. So its port must refuse for a while,
// not only once.
bool FailoverRun::stays_down(const model::Node& lost) const {
  const auto refuses = [&] {
    return refuses_connections(poll_server(context_, lost, kLateStartWait));
  };
  bool refused = refuses_connections(seen_.at(lost.id));
  const auto answered = [&] {
    refused = refused && refuses();
    return !refused;
  };
  (void)ports::wait_until(answered, context_.deadline.within(kLateStartWait), ports::Duration{50});
  return refused;
}

// The time until a living old primary has been stopped by its own guard. See settings/timers.hpp.
ports::Duration FailoverRun::until_silent() const {
  const auto left = silence_.since() + timers_.promotion_wait - context_.deadline.clock().now();
  return std::max(std::chrono::duration_cast<ports::Duration>(left), ports::Duration::zero());
}

// The time to spend on reaching the lost host. Once its guard must have stopped it, an answer
// changes nothing.
ports::Duration FailoverRun::silent_fence_timeout() const {
  const bool silent = lost_hosts(context_).contains(call_.node_id);
  const auto quickest = silent ? kLostHostTimeout : kMinSilentFenceTimeout;
  return is_powerless() ? quickest : std::clamp(until_silent(), quickest, kMaxSilentFenceTimeout);
}

// The guard has given the host up, and it did not answer this failover either. Clients would wait
// for one more attempt in vain.
bool FailoverRun::is_host_gone() const {
  const auto& silence = seen_.at(call_.node_id).silence;
  return silence && observe::is_out_of_reach(*silence) &&
         lost_hosts(context_).contains(call_.node_id);
}

bool FailoverRun::is_powerless() const {
  return decide::is_powerless(static_cast<int>(frozen_.size()),
                              static_cast<int>(context_.cluster.nodes.size()) - 1,
                              context_.cluster.replication);
}

model::Result<void> FailoverRun::wait_until_silent() {
  const auto asked = context_.deadline.clock().now();
  if (silence_.is_doubtful()) silence_.fill_in(observe_locked(), asked);
  const auto left = until_silent();
  if (left == ports::Duration::zero()) return {};
  context_.log.info("waiting {} ms, until a primary that is cut off has stopped itself",
                    left.count());
  const auto wait = context_.deadline.within(left);
  (void)ports::wait_until([] { return false; }, wait, ports::Duration{100});
  if (!context_.deadline.over()) return {};
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = "the time is up before the old primary is known to "
                                              "have stopped itself"});
}

model::Result<void> FailoverRun::promote_winner(int id) {
  if (auto done = lock_.renew(id, dropped_, context_.deadline.within(kFreezeTimeout)); !done)
    return done;
  if (!decide::needs_claims(context_.cluster.nodes.size(), context_.cluster.replication))
    return promote(context_, *lock_.at(id), node(id), [&] { let_others_follow(); });
  const auto claimed =
      lock_.claim(claim_, node(id), dropped_, context_.deadline.within(kFreezeTimeout));
  if (!claimed) return claimed;
  // They must follow the claimant by then, or its gate could not let it finish the job.
  let_others_follow();
  return promote(context_, *lock_.at(id), node(id), [] {});
}

// Commits wait until a standby follows, which takes longer than the promotion. So both run at once.
// A standby that is silent now is repointed later.
void FailoverRun::let_others_follow() {
  const Context bounded = within(context_, kFreezeTimeout);
  std::vector<int> others;
  for (const auto& each : seen_.nodes)
    if (each.id != winner_ && each.id != call_.node_id && each.is_standby() &&
        lock_.at(each.id) != nullptr && !dropped_.contains(each.id) && !unfrozen_.contains(each.id))
      others.push_back(each.id);
  const auto done = ports::at_once(context_.runner, others, [&](int id) {
    return repoint_locked(bounded, id, node(winner_)).has_value();
  });
  for (std::size_t index = 0; index < others.size(); ++index)
    if (done[index]) following_.insert(others[index]);
}

model::Result<void> FailoverRun::follow_winner(int id) const {
  if (following_.contains(id)) return {};
  return repoint_locked(context_, id, node(winner_));
}

// The winner restarted and forgot its promotion. Its followers are frozen again for the next
// election.
void FailoverRun::freeze_again() {
  const auto others = std::exchange(following_, {});
  const auto frozen = ports::at_once(
      context_.runner, others, [&](int id) { return std::pair(id, freeze_one(id).has_value()); });
  for (const auto& [id, done] : frozen)
    if (!done) unfrozen_.insert(id);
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
                                .old_primary_id = wanted.lost.id};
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
  const auto seen = poll_servers(context);
  const auto* primary = decide::present_primary(seen, context.cluster.replication, wanted.lost.id);
  if (primary == nullptr)
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::failed,
        .what = "nobody was promoted: there is nothing to fail over",
        .hint = "see pgmahout status: another node may be primary already, or about to be"});
  auto after = last_change(context);
  if (before && after && before->at == after->at) after.reset();
  return ManualFailoverOutcome{.primary = context.cluster.find(primary->name),
                               .certificate = after};
}

}  // namespace pgmahout::act
