#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "act/failover/fence_by_sql.hpp"
#include "act/failover/freeze.hpp"
#include "act/failover/promote.hpp"
#include "act/failover/run.hpp"
#include "act/lost_hosts.hpp"
#include "act/repoint.hpp"
#include "act/synchronous.hpp"
#include "observe/everyone.hpp"
#include "observe/server.hpp"
#include "ports/agent/client.hpp"

// How each step of a failover's plans is done.

namespace pgmahout::act {

namespace {

constexpr ports::Duration kToFreeze{3000};
constexpr ports::Duration kToStop{10000};
constexpr ports::Duration kQuickestReach{1000};
constexpr ports::Duration kSlowestReach{3000};
constexpr ports::Duration kToComeUpAgain{1000};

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

}  // namespace

model::Result<void> FailoverRun::carry_out(const plan::Plan& plan) {
  for (const auto& stage : plan::stages(plan)) {
    const auto results = ports::at_once(context_.runner, stage,
                                        [&](const plan::Step& step) { return perform(step); });
    for (std::size_t index = 0; index < stage.size(); ++index) {
      tell(stage[index], results[index]);
      if (results[index] && stage[index].kind == plan::StepKind::promote) context_.on_primary();
      if (results[index] && stage[index].kind == plan::StepKind::freeze)
        frozen_.insert(stage[index].node);
      if (cannot_be_frozen(stage[index], results[index])) unfrozen_.insert(stage[index].node);
      if (!results[index] && stage[index].weight == plan::Weight::needed) return results[index];
    }
  }
  return {};
}

void FailoverRun::tell(const plan::Step& step, const model::Result<void>& result) const {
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
      return repoint(context_, node(step.node), followed_by(step.node));
    case plan::StepKind::release:
      return release_lost();
    case plan::StepKind::slots:
      return make_peer_slots(context_, node(step.node));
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
    return freeze(*session, seen ? seen->follows_host : "", context_.deadline.within(kToFreeze));
  return std::unexpected(model::Error{.kind = model::ErrorKind::no_answer,
                                      .what = "it did not answer any more",
                                      .node = node(id).name});
}

// Without the agent, a primary that answers is known to run. A silent one is known to be stopped
// only if its port refuses connections.
model::Result<void> FailoverRun::fence_lost() {
  const auto& lost = node(call_.node_id);
  const bool answers = decision_.old_primary_answers;
  agent::Client client(context_.shell, {context_.layout.libexec + "/node"});
  const nlohmann::json request{{"operation", "fence"},
                               {"mode", answers ? "orderly" : "immediate"},
                               {"reason", "it was replaced as primary"},
                               {"for", journal_.id()}};
  const auto answer = client.call(agent_of(context_, lost), request,
                                  context_.deadline.within(answers ? kToStop : to_reach()));
  if (answer) {
    const auto outcome = outcome_from_json(*answer);
    is_fenced_ = true;
    // A node that was fenced earlier may have a successor that is out of sight. So the end of its
    // WAL proves nothing, and this failover must not unfence it.
    may_be_let_back_ = !outcome.was_fenced;
    if (may_be_let_back_) old_primary_end_ = outcome.end;
    return {};
  }
  context_.log.warn("node={} not fenced: {}", lost.name, to_string(answer.error()));
  if (answers && fence_otherwise(lost, request)) return {};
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
bool FailoverRun::fence_otherwise(const model::Node& lost, const nlohmann::json& request) const {
  if (decide::too_few_standbys(seen_, lost.id, context_.cluster.replication)) return false;
  const auto done = fence_by_sql(within(context_, kToStop), lost, request);
  if (!done)
    context_.log.warn("node={} not fenced by SQL either: {}", lost.name, to_string(done.error()));
  return done.has_value();
}

// The server may have started since it was observed, or be starting now.
bool FailoverRun::came_up(const model::Node& silent) const {
  model::NodeState state;
  const auto look = [&] {
    state = observe::node_state(context_.cluster, silent,
                                observe::ask_server(context_.sql, superuser_at(context_, silent),
                                                    context_.deadline.within(kLostHostTimeout)));
    return !state.silence || !observe::turns_away(*state.silence);
  };
  const bool settled =
      ports::wait_until(look, context_.deadline.within(kToComeUpAgain), ports::Duration{50});
  return !settled || state.accepts_writes();
}

model::Result<void> FailoverRun::release_lost() {
  agent::Client client(context_.shell, {context_.layout.libexec + "/node"});
  const auto lost = agent_of(context_, node(call_.node_id));
  const char* lift =
      may_be_let_back_ && decide::is_followed_alone(seen_, call_.node_id) ? "unfence" : "release";
  const auto lifted =
      client.call(lost, {{"operation", lift}, {"for", journal_.id()}}, context_.deadline);
  if (!lifted) return std::unexpected(lifted.error());
  const auto started = client.call(lost, {{"operation", "start"}}, context_.deadline);
  if (!started) return std::unexpected(started.error());
  return {};
}

// A server may have passed its gate just before the freeze. So its port must refuse for a while,
// not only once.
bool FailoverRun::stays_down(const model::Node& lost) const {
  const auto refuses = [&] {
    return refuses_connections(
        observe::node_state(context_.cluster, lost,
                            observe::ask_server(context_.sql, superuser_at(context_, lost),
                                                context_.deadline.within(kToComeUpAgain))));
  };
  bool refused = refuses_connections(seen_.at(lost.id));
  const auto answered = [&] {
    refused = refused && refuses();
    return !refused;
  };
  (void)ports::wait_until(answered, context_.deadline.within(kToComeUpAgain), ports::Duration{50});
  return refused;
}

// The time until a living old primary has been stopped by its own guard. See settings/timers.hpp.
ports::Duration FailoverRun::until_silent() const {
  const auto left = silence_.since() + timers_.promotion_wait - context_.deadline.clock().now();
  return std::max(std::chrono::duration_cast<ports::Duration>(left), ports::Duration::zero());
}

// The time to spend on reaching the lost host. Once its guard must have stopped it, an answer
// changes nothing.
ports::Duration FailoverRun::to_reach() const {
  const bool silent = lost_hosts(context_).contains(call_.node_id);
  const auto quickest = silent ? kLostHostTimeout : kQuickestReach;
  return is_powerless() ? quickest : std::clamp(until_silent(), quickest, kSlowestReach);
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
  if (auto done = lock_.renew(id, dropped_, context_.deadline.within(kToFreeze)); !done)
    return done;
  return promote(context_, *lock_.at(id), node(id), [&] { let_others_follow(); });
}

// Commits wait until a standby follows, which takes longer than the promotion. So both run at once.
// A standby that is silent now is repointed later.
void FailoverRun::let_others_follow() {
  const Context bounded = within(context_, kToFreeze);
  std::vector<int> others;
  for (const auto& each : seen_.nodes)
    if (each.id != winner_ && each.id != call_.node_id && each.is_standby() &&
        lock_.at(each.id) != nullptr && !dropped_.contains(each.id) && !unfrozen_.contains(each.id))
      others.push_back(each.id);
  const auto done = ports::at_once(context_.runner, others, [&](int id) {
    return repoint(bounded, node(id), node(winner_)).has_value();
  });
  for (std::size_t index = 0; index < others.size(); ++index)
    if (done[index]) following_.insert(others[index]);
}

model::Result<void> FailoverRun::follow_winner(int id) const {
  if (following_.contains(id)) return {};
  return repoint(context_, node(id), node(winner_));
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
  auto way = settle_as_primary(context_, node(id));
  if (!way) return std::unexpected(way.error());
  new_way_ = std::move(*way);
  return {};
}

}  // namespace pgmahout::act
