#include "node/act/restart.hpp"

#include <algorithm>
#include <atomic>
#include <utility>

#include "decide/failover_decision.hpp"
#include "model/json.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/configuration/start_trial.hpp"
#include "node/act/entrance/held_clients.hpp"
#include "node/act/fence.hpp"
#include "node/act/journal.hpp"
#include "node/act/lease.hpp"
#include "node/act/manager.hpp"
#include "node/act/outside_senders.hpp"
#include "node/act/pause.hpp"
#include "node/act/replication/checkpoint.hpp"
#include "node/act/replication/streaming.hpp"
#include "node/act/troubles.hpp"
#include "node/observe/lowered_limits.hpp"
#include "node/observe/server.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kRestartQueryTimeout{3000};
constexpr ports::Duration kRestartStopTimeout{60000};
constexpr ports::Duration kRestartStartTimeout{120000};
constexpr std::chrono::minutes kRestartOfPrimaryTimeout{10};

// The key is "restart" in ASCII: unique, and distinct from the failover lock.
constexpr const char* kTryRestartLock = "SELECT pg_try_advisory_lock(x'72657374617274'::bigint)";
constexpr const char* kStreamingStandbys =
    "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'";

model::Result<void> check_not_fenced(const Context& context) {
  const auto fence = read_fence(context);
  if (!fence) return std::unexpected(fence.error());
  if (!*fence) return {};
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = "it is fenced: " + (*fence)->reason,
                                      .node = context.self.name,
                                      .hint = "see pgmahout status"});
}

// Restarting a primary interrupts every session for longer than a switchover does.
model::Result<void> check_is_standby(const Context& context) {
  if (!context.server.postmaster() && context.server.has_standby_signal()) return {};
  const auto state = observe::ask_server(context.sql, local_superuser(context),
                                         context.deadline.within(kRestartQueryTimeout));
  if (!state) return std::unexpected(state.error());
  if (state->in_recovery) return {};
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = "it accepts writes",
                                      .node = context.self.name,
                                      .hint = "a switchover restarts the old primary"});
}

// A standby with lower limits than its primary's would stay down until the primary's are lowered
// too.
model::Result<void> check_limits_suffice(const Context& context, const model::Node& primary) {
  if (!context.server.postmaster()) return {};
  const auto lower = observe::lower_than_the_primarys(
      context.sql, local_superuser(context), superuser_at(context, primary),
      context.deadline.within(kRestartQueryTimeout));
  if (!lower) return std::unexpected(lower.error());
  if (lower->empty()) return {};
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::refused,
                   .what = "it would not start again: " + lower->front(),
                   .node = context.self.name,
                   .hint = "lower the value on the primary first: ansible-playbook site.yml -e "
                           "pgmahout_restart_primary=true"});
}

// Keeps two users from restarting different standbys at once. The lock is on the primary and lasts
// as long as the session.
model::Result<std::unique_ptr<ports::SqlSession>> take_lock(const Context& context,
                                                            const model::Node& primary) {
  const auto deadline = context.deadline.within(kRestartQueryTimeout);
  auto session = context.sql.connect(superuser_at(context, primary), deadline);
  if (!session) return session;
  const auto locked = (*session)->run({kTryRestartLock, {}}, deadline);
  if (!locked) return std::unexpected(locked.error());
  if (!locked->rows.empty() && locked->rows.front().front() == "t") return session;
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = "another standby is being restarted",
                                      .node = context.self.name,
                                      .hint = "wait until it streams: pgmahout status --watch"});
}

// Another standby may have failed since the user checked. The only standby of a two-node cluster is
// restarted regardless, and so is a standby that is not streaming: it confirms no commits.
model::Result<void> check_others_stream(const Context& context, ports::SqlSession& primary) {
  const auto rows =
      primary.run({kStreamingStandbys, {}}, context.deadline.within(kRestartQueryTimeout));
  if (!rows) return std::unexpected(rows.error());
  const auto streams = [&](const model::Node& node) {
    return context.cluster.confirms(node) && std::ranges::any_of(rows->rows, [&](const auto& row) {
             return row.front() == node.name;
           });
  };
  const auto streaming = std::ranges::count_if(context.cluster.nodes, streams);
  const auto other_standbys = context.cluster.confirmers_beside(context.self.id) - 1;
  const auto needed =
      std::min<std::ptrdiff_t>(context.cluster.replication.confirmations, other_standbys);
  if (!streams(context.self) || streaming - 1 >= needed) return {};
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::refused,
                   .what = "too few other standbys stream: commits would wait for this one",
                   .node = context.self.name,
                   .hint = "see pgmahout status"});
}

model::Result<void> check_starts_again(const Context& context) {
  auto tried = try_start(context);
  if (tried) return tried;
  auto& error = tried.error();
  const bool would_fail =
      std::exchange(error.kind, model::ErrorKind::refused) == model::ErrorKind::refused;
  error.what.insert(
      0, would_fail ? "it would not start again: " : "its next start could not be tried: ");
  error.hint = would_fail
                   ? "nothing was stopped; correct the inventory, or use ALTER SYSTEM RESET there"
                   : "nothing was stopped; repair that, and restart again";
  return tried;
}

// The second start gets the last good configuration. Patroni makes it by itself unless it is
// paused.
model::Result<void> start_or_go_back(const Context& context,
                                     const std::function<model::Result<void>()>& start) {
  end_trouble(context, model::kRejectedTrouble);
  auto done = start();
  if (!done && !context.server.postmaster()) done = start_while_paused(context);
  const auto rejected = read_trouble(context, model::kRejectedTrouble);
  if (rejected.what.empty()) return done;
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::incomplete,
                   .what = rejected.what + (done ? "; it runs again" : "; " + done.error().what),
                   .node = context.self.name,
                   .hint = "correct the inventory or the ALTER SYSTEM, and restart again"});
}

// The nodes end this pause by themselves when it is not renewed, as after this host's power loss.
model::Result<void> while_paused(const Context& context,
                                 const std::function<model::Result<void>()>& change) {
  constexpr ports::Duration kChangeEndPoll{20};
  const auto& nodes = context.cluster.nodes;
  const auto pause_all = [&](ports::Duration time) {
    return ports::at_once(context.runner, nodes, [&](const model::Node& node) {
      return pause_at(within(context, time), node, model::kByRestart,
                      "the primary restarts in place");
    });
  };
  const auto is_ours = pause_all(kRestartStopTimeout);
  model::Result<void> done;
  for (const auto& answer : is_ours)
    if (!answer) done = std::unexpected(answer.error());
  std::atomic<bool> has_ended = !done;
  const auto work = [&] {
    if (done) done = change();
    has_ended = true;
  };
  const auto renew = [&] {
    while (!ports::wait_until([&] { return has_ended.load(); },
                              context.deadline.apart(kRestartPauseLifetime / 5), kChangeEndPoll))
      std::ignore = pause_all(kRestartQueryTimeout);
  };
  context.runner.run({work, renew});
  for (const auto& node : nodes)
    if (is_ours.at(static_cast<std::size_t>(node.id)).value_or(false))
      if (const auto resumed =
              ask_agent(within(context, kRestartStopTimeout), node, {{"operation", "resume"}});
          !resumed)
        context.log.warn("{} ends its pause by itself: {}", node.name, resumed.error().what);
  return done;
}

model::Result<void> restart_as_primary(const Context& context) {
  const Context bounded = within(context, kRestartStopTimeout + kRestartStartTimeout);
  return start_or_go_back(bounded, [&] { return context.manager.restart(bounded); });
}

// A shutdown cannot be taken back, so one that stands still is cut short. A standby loses nothing
// by that. The last stop waits until the unit has noticed.
model::Result<void> stop_standby(const Context& context) {
  auto done = stop_server(within(context, kRestartStopTimeout));
  if (done || !context.server.postmaster()) return done;
  context.log.warn("its shutdown stands still, and is cut short");
  done =
      context.server.stop(ports::StopMode::immediate, context.deadline.within(kRestartStopTimeout));
  return done ? stop_server(within(context, kRestartStopTimeout)) : done;
}

// `last_look` may still refuse, when the slow preparations are over.
model::Result<void> restart_as_standby(
    const Context& context, const model::Node& primary,
    const std::function<model::Result<void>(ports::SqlSession& at_primary)>& last_look) {
  if (auto may = check_not_fenced(context); !may) return may;
  if (auto may = check_is_standby(context); !may) return may;
  if (auto may = check_starts_again(context); !may) return may;
  if (auto may = check_limits_suffice(context, primary); !may) return may;
  const auto lock = take_lock(context, primary);
  if (!lock) return std::unexpected(lock.error());
  // Otherwise the shutdown does this work while the standby confirms no commits.
  if (context.server.postmaster())
    if (const auto made = checkpoint(within(context, kRestartStopTimeout), context.self); !made)
      context.log.warn("no restartpoint: {}", to_string(made.error()));
  if (context.deadline.stopped())
    return std::unexpected(model::Error{.kind = model::ErrorKind::interrupted,
                                        .what = "interrupted before the restart"});
  if (auto may = last_look(**lock); !may) return may;
  Journal(context, "restart").note({{"primary", primary.name}});
  const Context steady = uninterrupted(context, kRestartStopTimeout + kRestartStartTimeout);
  if (auto done = stop_standby(steady); !done) return done;
  auto done = start_or_go_back(steady, [&] { return start_server(steady); });
  if (done) done = wait_until_streaming(steady, steady.self, primary);
  if (!done && done.error().kind == model::ErrorKind::failed)
    done.error().kind = model::ErrorKind::incomplete;
  return done;
}

// The checkpoint spares the shutdown that work, during which clients cannot write.
model::Result<void> prepare_restart_of_primary(const Context& context) {
  auto done = check_starts_again(context);
  if (done) done = checkpoint(context, context.self);
  if (done) Journal(context, "restart").note({{"primary", context.self.name}});
  return done;
}

}  // namespace

model::Result<void> restart_standby(const Context& context, const model::Node& primary) {
  return restart_as_standby(context, primary, [&](ports::SqlSession& at_primary) {
    return check_others_stream(context, at_primary);
  });
}

// A node that the run has yet to copy does not stream, and may have no PgBouncer.
model::Result<void> restart_for_playbook(const Context& asked, const model::Node& primary) {
  const Context context = uninterrupted(asked, kRestartOfPrimaryTimeout);
  model::Result<void> done;
  const auto restart = [&] {
    if (!poll_server(context, primary, kRestartQueryTimeout).accepts_writes())
      done = std::unexpected(
          model::Error{.kind = model::ErrorKind::refused,
                       .what = primary.name + " was primary when this run began, and is lost",
                       .hint = "run it again when pgmahout status shows all nodes"});
    else if (primary.id != context.self.id)
      done = restart_as_standby(context, primary, [&](ports::SqlSession& at_primary) {
        return model::without_value(
            at_primary.run({.text = "SELECT"}, context.deadline.within(kRestartQueryTimeout)));
      });
    else if (done = prepare_restart_of_primary(context); done)
      done = while_paused(context, [&] { return restart_as_primary(context); });
  };
  const auto alone = with_lease(context, "restarts its server for a playbook",
                                context.deadline.clock().now(), restart);
  return alone ? done : alone;
}

model::Result<void> stop_and_start(const Context& context) {
  end_outside_senders(context);
  auto done = stop_server(within(context, kRestartStopTimeout));
  if (done) done = start_server(context);
  const auto writes = [&] {
    return poll_server(context, context.self, kRestartQueryTimeout).accepts_writes();
  };
  if (!done ||
      ports::wait_until(writes, context.deadline.within(kRestartStopTimeout), ports::Duration{100}))
    return done;
  return std::unexpected(model::Error{.kind = model::ErrorKind::incomplete,
                                      .what = "it does not accept writes after its restart",
                                      .node = context.self.name,
                                      .hint = "see pgmahout status"});
}

// A start that takes long goes on without us.
model::Result<void> restart_unasked(const Context& asked) {
  constexpr ports::Duration kShutdownTimeout{5000};
  constexpr ports::Duration kStartWait{20000};
  const Context context = uninterrupted(asked, kRestartStopTimeout);
  const auto postmaster = context.server.postmaster();
  context.server.ask_to_stop();
  const Context stopping =
      watching(within(context, kShutdownTimeout), observe::ServerWork::shutdown);
  if (!context.server.ends_within(stopping.deadline) && context.server.postmaster() == postmaster)
    if (auto done = context.server.stop(ports::StopMode::immediate,
                                        context.deadline.within(kShutdownTimeout));
        !done)
      return done;
  // systemd takes a start for done while it has not noticed the end.
  const auto has_noticed = [&] {
    return context.server.postmaster() ||
           context.server.service_state(context.deadline) != model::ServiceState::running;
  };
  std::ignore = ports::wait_until(has_noticed, context.deadline.within(kShutdownTimeout),
                                  ports::Duration{100});
  auto done = context.server.start(context.deadline.within(kStartWait));
  if (!done && done.error().kind == model::ErrorKind::no_answer) return {};
  return done;
}

model::Result<void> revive(const Context& context) {
  if (auto may = check_not_fenced(context); !may) return may;
  model::Result<model::ServerState> state;
  const auto answers = [&] {
    state = observe::ask_server(context.sql, local_superuser(context),
                                context.deadline.within(kRestartQueryTimeout));
    return state.has_value();
  };
  if (answers()) return {};
  Journal(context, "restart").note({{"reason", state.error().what}});
  // The guard may have a primary replaced meanwhile. It then returns as a standby.
  auto restarted = restart_unasked(context);
  const auto is_done = [&] {
    return answers() || read_fence(context).value_or(std::nullopt).has_value();
  };
  const Context recovering =
      watching(within(context, kRestartStopTimeout), observe::ServerWork::recovery);
  if (ports::wait_until(is_done, recovering.deadline, ports::Duration{250})) return {};
  if (!restarted) return restarted;
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::incomplete,
                   .what = "it was restarted, and admits no login yet: " + state.error().what,
                   .node = context.self.name,
                   .hint = "see pgmahout diagnose " + context.self.name});
}

model::Result<void> restart_in_place(const Context& asked, bool end_transactions) {
  if (auto may =
          decide::may_step_down(asked.self.name, poll_servers(asked), asked.cluster.replication);
      !may)
    return may;
  if (auto done = prepare_restart_of_primary(asked); !done) return done;
  const Context context = uninterrupted(asked, kRestartOfPrimaryTimeout);
  return while_paused(context, [&] {
    return with_clients_held(context, context.self, end_transactions,
                             [&] { return restart_as_primary(context); });
  });
}

}  // namespace pgmahout::act
