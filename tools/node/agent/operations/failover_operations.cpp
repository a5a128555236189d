#include "node/act/alone/go_alone.hpp"
#include "node/act/entrance/own_door.hpp"
#include "node/act/failover/failover.hpp"
#include "node/act/fence.hpp"
#include "node/act/manager.hpp"
#include "node/act/pause.hpp"
#include "node/act/self_check/reachability.hpp"
#include "node/act/survivor/take_over_alone.hpp"
#include "node/act/switchover.hpp"
#include "node/agent/operations/named_nodes.hpp"
#include "node/agent/operations/operations.hpp"

namespace pgmahout::agent {

namespace {

model::Result<ports::StopMode> read_mode(const Request& request) {
  const auto mode = request.text("mode");
  if (!mode) return std::unexpected(mode.error());
  if (*mode == "orderly") return ports::StopMode::orderly;
  if (*mode == "immediate") return ports::StopMode::immediate;
  return std::unexpected(model::Error{.kind = model::ErrorKind::invalid,
                                      .what = "\"mode\" must be orderly or immediate"});
}

}  // namespace

model::Result<nlohmann::json> failover(const Request& request, const Session& session) {
  const auto lost = node_named(request, "lost", session.context);
  if (!lost) return std::unexpected(lost.error());
  const auto to = node_named(request, "to", session.context);
  if (!to) return std::unexpected(to.error());
  const auto allow_data_loss = request.boolean("allow_data_loss", false);
  if (!allow_data_loss) return std::unexpected(allow_data_loss.error());
  if (*lost == nullptr || *lost == *to)
    return std::unexpected(model::Error{.kind = model::ErrorKind::invalid,
                                        .what = "\"lost\" must name another node than \"to\""});
  const auto outcome = session.context.manager.fail_over(
      session.context, {.lost = **lost, .to = *to, .allow_data_loss = *allow_data_loss});
  if (!outcome) return std::unexpected(outcome.error());
  nlohmann::json answer{{"primary", outcome->primary->name}, {"loss", nullptr}};
  if (outcome->record) answer["loss"] = outcome->record->loss;
  return answer;
}

model::Result<nlohmann::json> switchover(const Request& request, const Session& session) {
  const auto from = node_named(request, "from", session.context);
  if (!from) return std::unexpected(from.error());
  const auto to = node_named(request, "to", session.context);
  if (!to) return std::unexpected(to.error());
  if (*from == nullptr || *from == *to)
    return std::unexpected(model::Error{.kind = model::ErrorKind::invalid,
                                        .what = "\"from\" must name another node than \"to\""});
  const auto asked_by = request.text("asked_by");
  if (!asked_by) return std::unexpected(asked_by.error());
  const auto end_transactions = request.boolean("end_transactions", false);
  if (!end_transactions) return std::unexpected(end_transactions.error());
  // Check again, because the caller may have waited for confirmation since its own check. Otherwise
  // Pgpool-II would stop serving clients before the problem shows.
  if (const auto ready = act::check_agents_reachable(session.context); !ready)
    return std::unexpected(ready.error());
  const auto primary =
      act::switch_over(session.context, **from, *to, session.on_step(),
                       {.asked_by = *asked_by, .end_transactions = *end_transactions});
  if (!primary) return std::unexpected(primary.error());
  return nlohmann::json{{"primary", (*primary)->name}};
}

model::Result<nlohmann::json> fence(const Request& request, const Session& session) {
  const auto mode = read_mode(request);
  if (!mode) return std::unexpected(mode.error());
  const auto reason = request.text("reason");
  if (!reason) return std::unexpected(reason.error());
  const auto operation = request.text("for");
  if (!operation) return std::unexpected(operation.error());
  const auto gives_way = request.boolean("gives_way", false);
  if (!gives_way) return std::unexpected(gives_way.error());
  // Only an orderly stop archives the last WAL, which an undo needs. So the stop continues even if
  // the caller dies.
  const auto& asked = session.context;
  const act::Context context =
      *gives_way ? act::uninterrupted(asked, asked.deadline.remaining()) : asked;
  const auto outcome = act::fence(
      context, {.reason = *reason, .operation = *operation, .gives_way = *gives_way}, *mode);
  if (!outcome) return std::unexpected(outcome.error());
  nlohmann::json answer{{"was_running", outcome->was_running}, {"was_fenced", outcome->was_fenced}};
  if (outcome->end) {
    answer["end_timeline"] = outcome->end->timeline.number;
    answer["end_lsn"] = to_string(outcome->end->lsn);
  }
  return answer;
}

model::Result<nlohmann::json> go_alone(const Request& /*request*/, const Session& session) {
  const auto told = act::go_alone(session.context);
  if (!told) return std::unexpected(told.error());
  return nlohmann::json{{"told", *told}};
}

model::Result<nlohmann::json> survivor_stop(const Request& /*request*/, const Session& session) {
  return act::survivor::stop_for_takeover(session.context).transform([] {
    return nlohmann::json::object();
  });
}

model::Result<nlohmann::json> survivor_lead(const Request& /*request*/, const Session& session) {
  return act::survivor::take_over_alone(session.context).transform([] {
    return nlohmann::json::object();
  });
}

model::Result<nlohmann::json> note_alone(const Request& request, const Session& session) {
  const auto node = request.text("node");
  if (!node) return std::unexpected(node.error());
  const auto since = request.text("since");
  if (!since) return std::unexpected(since.error());
  if (auto done = act::note_alone_of_other(session.context, {.node = *node, .since = *since});
      !done)
    return std::unexpected(done.error());
  return nlohmann::json::object();
}

model::Result<nlohmann::json> pause(const Request& request, const Session& session) {
  const auto reason = request.text("reason");
  if (!reason) return std::unexpected(reason.error());
  auto owner = request.text("owner");
  if (!owner) return std::unexpected(owner.error());
  if (owner->empty()) owner = model::kByPerson;
  if (auto done = session.context.manager.set_paused(session.context, true); !done)
    return std::unexpected(done.error());
  const auto changed = act::pause(session.context, *owner, *reason);
  if (!changed) return std::unexpected(changed.error());
  const auto standing =
      act::read_pause(session.context).value_or(std::nullopt).value_or(model::Pause{});
  return nlohmann::json{
      {"changed", *changed}, {"reason", standing.reason}, {"owner", standing.owner}};
}

model::Result<nlohmann::json> resume(const Request& /*request*/, const Session& session) {
  if (auto done = session.context.manager.set_paused(session.context, false); !done)
    return std::unexpected(done.error());
  const auto changed = act::resume(session.context);
  if (!changed) return std::unexpected(changed.error());
  return nlohmann::json{{"changed", *changed}};
}

model::Result<nlohmann::json> hold(const Request& request, const Session& session) {
  const auto reason = request.text("reason");
  if (!reason) return std::unexpected(reason.error());
  const auto beside = node_named(request, "beside", session.context);
  if (!beside) return std::unexpected(beside.error());
  if (auto done = act::hold(session.context, *reason, *beside); !done)
    return std::unexpected(done.error());
  // The user may switch this host off as soon as the command ends.
  act::leave_entrance(session.context);
  return nlohmann::json::object();
}

model::Result<nlohmann::json> let_go(const Request& /*request*/, const Session& session) {
  const auto changed = act::let_go(session.context);
  if (!changed) return std::unexpected(changed.error());
  return nlohmann::json{{"changed", *changed}};
}

}  // namespace pgmahout::agent
