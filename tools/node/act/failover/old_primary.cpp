#include "node/act/failover/old_primary.hpp"

#include <algorithm>
#include <utility>

#include "decide/failover_decision.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/fence.hpp"
#include "node/act/network/lost_hosts.hpp"
#include "node/observe/server.hpp"
#include "ports/agent/client.hpp"
#include "ports/agent/wire.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kOrderlyFenceTimeout{10000};
constexpr ports::Duration kMinSilentFenceTimeout{1000};
constexpr ports::Duration kMaxSilentFenceTimeout{3000};
constexpr ports::Duration kLateStartWait{1000};
constexpr ports::Duration kFencedServerTimeout{1000};
constexpr ports::Duration kFencePoll{50};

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
  request["version"] = agent::kLastingVersion;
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

}  // namespace

OldPrimary::OldPrimary(const Context& context, int lost_id, const model::Observation& seen,
                       const settings::Timers& timers, std::string operation)
    : context_(context),
      lost_id_(lost_id),
      seen_(seen),
      timers_(timers),
      operation_(std::move(operation)),
      silence_(timers.wal_receiver_timeout) {}

// Without the agent, a primary that answers is known to run. A silent one is known to be stopped
// only if its port refuses connections.
model::Result<void> OldPrimary::fence(const Circumstances& now) {
  const bool answers = now.answers;
  const bool is_powerless =
      decide::is_powerless(now.frozen_standbys, context_.cluster.confirmers_beside(lost_id_),
                           context_.cluster.replication);
  if (is_powerless && is_host_gone()) {
    context_.log.info("node={} is out of reach, and no commit of it is acknowledged", lost().name);
    return {};
  }
  const nlohmann::json request{{"operation", "fence"},
                               {"mode", answers ? "orderly" : "immediate"},
                               {"reason", "it was replaced as primary"},
                               {"for", operation_}};
  const auto answer = ask_agent(
      within(context_, answers ? kOrderlyFenceTimeout : silent_fence_timeout(is_powerless)), lost(),
      request);
  if (answer) {
    const auto outcome = outcome_from_json(*answer);
    is_fenced_ = true;
    // A node that was fenced earlier may have a successor that is out of sight. So the end of its
    // WAL proves nothing, and this failover must not unfence it.
    fenced_first_ = !outcome.was_fenced;
    if (fenced_first_) end_ = outcome.end;
    return {};
  }
  context_.log.warn("node={} not fenced: {}", lost().name, to_string(answer.error()));
  if (answers && fence_without_ssh(request)) return {};
  if (answers) return std::unexpected(still_writes(answer.error()));
  if (is_powerless) {
    context_.log.info("node={} may live, but no commit of it is acknowledged any more",
                      lost().name);
    return {};
  }
  if (stays_down()) return {};
  if (auto waited = wait_until_silent(now); !waited) return waited;
  if (!came_up(context_, lost())) return {};
  return std::unexpected(still_writes(answer.error()));
}

// A fence by SQL cannot be undone without SSH. So it is used only if enough standbys answer for a
// promotion.
bool OldPrimary::fence_without_ssh(const nlohmann::json& request) const {
  if (decide::too_few_standbys(seen_, lost_id_, context_.cluster.replication)) return false;
  const auto done = fence_by_sql(within(context_, kOrderlyFenceTimeout), lost(), request);
  if (!done)
    context_.log.warn("node={} not fenced by SQL either: {}", lost().name, to_string(done.error()));
  return done.has_value();
}

model::Result<void> OldPrimary::release() {
  const char* lift =
      fenced_first_ && decide::is_followed_alone(seen_, lost_id_) ? "unfence" : "release";
  const auto lifted = ask_agent(context_, lost(), {{"operation", lift}, {"for", operation_}});
  if (!lifted) return std::unexpected(lifted.error());
  return model::without_value(ask_agent(context_, lost(), {{"operation", "start"}}));
}

// A server may have passed its gate just before the freeze. So its port must refuse for a while,
// not only once.
bool OldPrimary::stays_down() const {
  const auto refuses = [&] {
    return observe::refuses_connections(poll_server(context_, lost(), kLateStartWait));
  };
  bool refused = observe::refuses_connections(seen_.at(lost_id_));
  const auto answered = [&] {
    refused = refused && refuses();
    return !refused;
  };
  (void)ports::wait_until(answered, context_.deadline.within(kLateStartWait), ports::Duration{50});
  return refused;
}

// The time until a living old primary has been stopped by its own guard. See settings/timers.hpp.
ports::Duration OldPrimary::until_silent() const {
  const auto left = silence_.since() + timers_.promotion_wait - context_.deadline.clock().now();
  return std::max(std::chrono::duration_cast<ports::Duration>(left), ports::Duration::zero());
}

// The time to spend on reaching the lost host. Once its guard must have stopped it, an answer
// changes nothing.
ports::Duration OldPrimary::silent_fence_timeout(bool is_powerless) const {
  const bool silent = lost_hosts(context_).contains(lost_id_);
  const auto quickest = silent ? kLostHostTimeout : kMinSilentFenceTimeout;
  return is_powerless ? quickest : std::clamp(until_silent(), quickest, kMaxSilentFenceTimeout);
}

// The guard has given the host up, and it did not answer this failover either. Clients would wait
// for one more attempt in vain.
bool OldPrimary::is_host_gone() const {
  const auto& silence = seen_.at(lost_id_).silence;
  return silence && observe::is_out_of_reach(*silence) && lost_hosts(context_).contains(lost_id_);
}

model::Result<void> OldPrimary::wait_until_silent(const Circumstances& now) {
  const auto asked = context_.deadline.clock().now();
  if (silence_.is_doubtful()) silence_.fill_in(now.observe(), asked);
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

bool came_up(const Context& context, const model::Node& silent) {
  model::NodeState state;
  const auto poll = [&] {
    state = poll_server(context, silent, kLostHostTimeout);
    return !state.silence || !ports::is_starting(*state.silence);
  };
  const bool settled =
      ports::wait_until(poll, context.deadline.within(kLateStartWait), ports::Duration{50});
  return !settled || state.accepts_writes() || state.rejects;
}

}  // namespace pgmahout::act
