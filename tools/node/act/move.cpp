#include "node/act/move.hpp"

#include <fmt/format.h>

#include "decide/failover_decision.hpp"
#include "model/kubernetes.hpp"
#include "model/stack.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/fence.hpp"
#include "node/act/journal.hpp"
#include "node/act/long_work.hpp"
#include "node/act/manager.hpp"
#include "node/act/replication/checkpoint.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act::move {

namespace {

using Done = model::Result<void>;

constexpr ports::Duration kMoveStopTimeout{120000};
constexpr ports::Duration kMovePeerTimeout{10000};
// A replica tries to connect every five seconds.
constexpr ports::Duration kReplicaTimeout{45000};
constexpr ports::Duration kReplicaPoll{200};

constexpr const char* kDelivered =
    "SELECT pg_last_wal_replay_lsn() FROM pg_stat_replication"
    " WHERE usename = $1 AND application_name <> 'pg_basebackup'"
    " AND flush_lsn >= pg_last_wal_replay_lsn()";

Fence primarys_fence(std::string reason) {
  return {.reason = std::move(reason), .operation = model::kMoveOperation, .held = true};
}

Done hold_primary(const Context& context) {
  return model::without_value(fence(uninterrupted(context, kMoveStopTimeout),
                                    primarys_fence(model::kMoving), ports::StopMode::orderly));
}

bool is_stopped_primary(const Context& context) {
  const auto standing = read_fence(context).value_or(std::nullopt);
  return standing && standing->operation == model::kMoveOperation;
}

// A failover may have been at work when the pause came. Its primary has commits that we lack.
Done check_none_was_promoted(const Context& context, const model::ControlData& control) {
  for (const auto* node : peers_with_server(context)) {
    const auto peer = ask_through_agent(context, *node, kMovePeerTimeout);
    if (!peer.server && !peer.stopped)
      return std::unexpected(
          model::Error{.what = "it does not say whether it was promoted", .node = node->name});
    const auto timeline = peer.server ? peer.server->timeline : peer.stopped->timeline;
    if (peer.accepts_writes() || timeline > control.timeline())
      return std::unexpected(model::Error{
          .what = "it was promoted meanwhile",
          .node = node->name,
          .hint = "give the move up with pgmahout unfence for each node, and pgmahout resume"});
  }
  return {};
}

Done start_read_only(const Context& context, const model::ControlData& control) {
  std::string options = "-c primary_conninfo= -c restore_command=";
  for (const auto& [name, value] : control.limits) options += fmt::format(" -c {}={}", name, value);
  const std::string log = context.layout.state + "/move.log";
  if (auto done = context.server.set_standby_signal(true); !done) return done;
  auto started =
      run_program(context, {.argv = {context.layout.postgresql_bin + "/pg_ctl", "start", "--wait",
                                     "--timeout=600", "--pgdata=" + context.layout.postgresql_conf,
                                     "--log=" + log, "--options=" + options}});
  if (!started) started.error().hint = "see " + log;
  return model::without_value(started);
}

model::Result<std::string> await_replica(const Context& context) {
  const auto deadline = context.deadline.within(kReplicaTimeout);
  std::vector<std::string> ends;
  const auto has_all = [&] {
    const auto rows = ports::query(context.sql, local_superuser(context),
                                   {kDelivered, {model::kReplicaRole}}, deadline);
    if (rows) ends = observe::first_column(*rows);
    return !ends.empty();
  };
  if (ports::wait_until(has_all, deadline, kReplicaPoll)) return ends.front();
  return std::unexpected(model::Error{
      .what = "no replica has acknowledged the last WAL: it is cut off, deleted or promoted",
      .node = context.self.name,
      .hint = "see its pods; if you have deleted it, pgmahout move --undo --replica-is-gone "
              "starts the nodes"});
}

// An interrupted run may have left the server running.
model::Result<std::string> last_word(const Context& context, bool asks_replica) {
  const auto stop = [&] { return stop_server(uninterrupted(context, kMoveStopTimeout)); };
  if (auto done = stop(); !done) return std::unexpected(done.error());
  const auto control = context.server.control_data(context.deadline);
  if (!control) return std::unexpected(control.error());
  auto done = check_none_was_promoted(context, *control);
  if (!done) return std::unexpected(done.error());
  if (!asks_replica) return "";
  done = start_read_only(context, *control);
  auto end = done ? await_replica(context) : std::unexpected(done.error());
  if (done = stop(); !done) return std::unexpected(done.error());
  return end;
}

Done lead_again(const Context& context) {
  if (auto done = start_while_paused(context); !done) return done;
  const auto leads = [&] {
    const Context bounded = within(context, kMovePeerTimeout);
    if (!poll_server(bounded, context.self, kMovePeerTimeout).accepts_writes()) return false;
    return !model::traits_of(context.cluster).runs_server || manager_knows_primary(bounded);
  };
  if (ports::wait_until(leads, context.deadline, kReplicaPoll)) return {};
  return std::unexpected(
      model::Error{.what = "it has not become primary again", .node = context.self.name});
}

// Without a fence and with data of a primary, an earlier run was cut off before the start.
Done return_other_node(const Context& context) {
  const auto standing = read_fence(context);
  if (!standing) return std::unexpected(standing.error());
  if (*standing && (*standing)->reason != model::kMoving) return {};
  if (auto done = unfence(context); !done || context.self.witness) return done;
  if (!*standing && !context.server.has_standby_signal()) return lead_again(context);
  return start_server(context);
}

}  // namespace

Done stop_primary(const Context& context) {
  if (is_stopped_primary(context)) return hold_primary(context);
  // Otherwise the shutdown does this work while clients cannot write.
  auto may = checkpoint(context, context.self);
  if (may)
    may = decide::may_step_down(context.self.name, poll_servers(context),
                                context.cluster.replication);
  if (!may) {
    may.error().kind = model::ErrorKind::refused;
    return may;
  }
  Journal(context, model::kMoveOperation).note({{"stops", model::kMoving}});
  return hold_primary(context);
}

model::Result<std::string> deliver_last_wal(const Context& context) {
  if (!is_stopped_primary(context))
    return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                        .what = "no move has stopped it as primary",
                                        .node = context.self.name});
  auto end = last_word(context, true);
  if (!end) return end;
  if (auto done = note_fence(context, primarys_fence(std::string(model::kMovedAt) + *end)); !done)
    return std::unexpected(done.error());
  Journal(context, model::kMoveOperation).note({{"delivered", *end}});
  return end;
}

Done return_to_service(const Context& context, bool replica_is_gone) {
  if (!is_stopped_primary(context))
    return return_other_node(uninterrupted(context, kMoveStopTimeout));
  if (const auto end = last_word(context, !replica_is_gone); !end)
    return std::unexpected(end.error());
  Journal(context, model::kMoveOperation).note({{"undone", true}, {"unasked", replica_is_gone}});
  auto done = context.server.set_standby_signal(false);
  if (done) done = unfence(context);
  return done ? lead_again(uninterrupted(context, kMoveStopTimeout)) : done;
}

}  // namespace pgmahout::act::move
