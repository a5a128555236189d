#include "act/failover/run.hpp"

#include <algorithm>

#include "act/look_around.hpp"
#include "act/lost_hosts.hpp"
#include "act/stopped_server.hpp"
#include "model/names.hpp"
#include "observe/everyone.hpp"
#include "observe/server.hpp"
#include "plan/failover.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kLookAgain{100};
constexpr ports::Duration kQuickest{500};
constexpr ports::Duration kSlowest{2000};
// Enough for a server with little to recover. A standby may recover for hours.
constexpr ports::Duration kToStartUp{3000};
constexpr ports::Duration kToSayWhatIsLeft{3000};
// No other failover can promote sooner than this after an observation.
constexpr ports::Duration kStillTrue{2000};

}  // namespace

FailoverRun::FailoverRun(const Context& context, const decide::PgpoolCall& call,
                         const settings::Timers& timers)
    : context_(context),
      call_(call),
      timers_(timers),
      to_be_seen_(std::clamp(timers.connect_timeout, kQuickest, kSlowest)),
      journal_(context, "failover"),
      silence_(timers.wal_receiver_timeout),
      began_(context.deadline.clock().now()) {}

const model::Node& FailoverRun::node(int id) const {
  return context_.cluster.nodes.at(static_cast<std::size_t>(id));
}

// The node that a standby followed before any failover froze it; if unknown, the lost node.
const model::Node& FailoverRun::followed_by(int standby) const {
  const auto& server = seen_.at(standby).server;
  const auto* followed = server ? context_.cluster.find(server->confirmed_to()) : nullptr;
  return followed == nullptr ? node(call_.node_id) : *followed;
}

model::Observation FailoverRun::look() const {
  auto seen = poll_servers(context_, to_be_seen_, lost_hosts(context_));
  for (const auto& each : seen.nodes) context_.log.info("observed {}", observe::to_string(each));
  return seen;
}

// A frozen standby still counts as a follower of its old primary: it has confirmed that primary's
// commits.
model::NodeState FailoverRun::as_it_followed(model::NodeState state) const {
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
  const bool is_old = context_.deadline.clock().now() - looked_ > kStillTrue;
  const auto ask = [&](const model::Node& node) {
    model::Result<model::ServerState> answer = std::unexpected(
        model::Error{.what = "this failover holds no lock on it", .node = node.name});
    ports::SqlSession* session = lock_.at(node.id);
    const bool wrote = seen_.at(node.id).accepts_writes();
    if (wrote || (is_old && session == nullptr && node.id != call_.node_id)) {
      auto news = observe::ask_server(context_.sql, superuser_at(context_, node),
                                      context_.deadline.within(to_be_seen_));
      if (wrote || (news && !news->in_recovery)) answer = std::move(news);
    }
    if (session != nullptr && !dropped_.contains(node.id) && !unfrozen_.contains(node.id))
      answer = observe::ask_server(*session, context_.deadline.within(to_be_seen_));
    return as_it_followed(observe::node_state(context_.cluster, node, answer));
  };
  model::Observation seen{ports::at_once(context_.runner, context_.cluster.nodes, ask)};
  for (const auto& each : seen.nodes) context_.log.info("compared {}", observe::to_string(each));
  return seen;
}

model::Result<void> FailoverRun::go() {
  look_and_decide();
  if (decision_.action == decide::FailoverAction::replace) wait_for_those_that_start();
  // A witness counts only while it hears new messages. Those from before the fault expire.
  const auto patience = context_.deadline.within(settings::witness_age(timers_) + to_be_seen_);
  const auto decided = [&] {
    if (decision_.action == decide::FailoverAction::wait) look_and_decide();
    return decision_.action != decide::FailoverAction::wait;
  };
  if (decision_.action == decide::FailoverAction::wait)
    (void)ports::wait_until(decided, patience, kLookAgain);
  if (decision_.action == decide::FailoverAction::nothing) return {};
  if (decision_.action == decide::FailoverAction::wait) return refuse(decision_.reason);
  return replace();
}

// A starting server may have been promoted earlier, and be primary in a moment. A crashed standby
// is restarted in place, and the proof may need it. Waiting costs less than a refusal.
bool FailoverRun::is_waited_for(const model::NodeState& each) const {
  if (each.id == call_.node_id || !each.silence) return false;
  if (observe::turns_away(*each.silence)) return true;
  return observe::is_refused(*each.silence) &&
         decide::too_few_standbys(seen_, call_.node_id, context_.cluster.replication);
}

void FailoverRun::wait_for_those_that_start() {
  const auto starts = [&](const model::NodeState& each) { return is_waited_for(each); };
  const auto nobody_starts = [&] {
    if (std::ranges::none_of(seen_.nodes, starts)) return true;
    look_and_decide();
    return false;
  };
  (void)ports::wait_until(nobody_starts, context_.deadline.within(kToStartUp), kLookAgain);
}

void FailoverRun::look_and_decide() {
  const auto asked = context_.deadline.clock().now();
  seen_ = look();
  looked_ = asked;
  silence_.take_in(seen_, asked);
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
  const auto lonely = decide::too_few_hosts(replication, silent_hosts().size(), nodes);
  if (!lonely.empty()) return refuse(lonely);
  auto turn = FailoverLock::take(context_, seen_, call_.node_id);
  if (!turn) return std::unexpected(turn.error());
  lock_ = std::move(*turn);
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
std::string FailoverRun::why_not(const decide::Election& election,
                                 const model::Observation& frozen) const {
  if (!election.promote) return election.reason;
  decide::VetoQuestion question{.election = election,
                                .before = seen_,
                                .frozen = frozen,
                                .lost_id = call_.node_id,
                                .replication = context_.cluster.replication,
                                .unfrozen = unfrozen_,
                                .lost_is_fenced = is_fenced_,
                                .lost_was_fenced_before = is_fenced_ && !may_be_let_back_};
  for (auto& each : question.before.nodes) {
    if (election.verdict.loss == model::Loss::none) break;
    if (each.id == call_.node_id || !each.silence || observe::is_out_of_reach(*each.silence))
      continue;
    each.stopped = ask_stopped_server(context_, node(each.id), kToSayWhatIsLeft);
    if (!each.stopped && came_up(node(each.id))) question.just_started = each.name;
  }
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
    if (const auto reason = why_not(election, frozen); !reason.empty()) return refuse(reason);
    winner_ = election.candidates.front();
    new_way_.reset();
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
          .why = decision_.reason,
          .verdict = election.verdict,
          .way = new_way_,
          .heard = silence_.told(),
          .began = began_,
          .ended = context_.deadline.clock().now()};
}

void FailoverRun::certify(const decide::Election& election, int winner) const {
  context_.log.info("node={} is primary now; lost: {} ({})", node(winner).name,
                    model::name_of(election.verdict.loss), election.verdict.reason);
  journal_.note(to_json(certificate(election, winner)));
}

}  // namespace pgmahout::act
