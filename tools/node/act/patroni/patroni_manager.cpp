#include "model/json.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/failover/failover.hpp"
#include "node/act/journal.hpp"
#include "node/act/manager.hpp"
#include "node/act/patroni/api.hpp"
#include "node/act/patroni/heal.hpp"
#include "node/act/patroni/promotion.hpp"
#include "node/act/patroni/service.hpp"
#include "node/act/patroni/watch.hpp"
#include "node/act/self_check/report_self.hpp"
#include "node/observe/server.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kPatroniLeaderPoll{250};

model::Error not_promoted_yet(const model::Result<nlohmann::json>& answer) {
  return {.kind = model::ErrorKind::incomplete,
          .what = "Patroni has promoted no node yet" + (answer ? "" : ": " + answer.error().what),
          .hint = "see pgmahout status, and journalctl -u pgmahout-patroni on the standbys"};
}

// Patroni validates a request before it begins. Later it may answer "unknown" while the change is
// still running.
bool is_declined(const model::Result<nlohmann::json>& answer) {
  return !answer && answer.error().kind == model::ErrorKind::failed &&
         !answer.error().what.contains("status unknown");
}

model::Result<void> order_switchover(const Context& context, const model::Node& from,
                                     const model::Node* to, const OnStep& on_step) {
  nlohmann::json request{{"leader", from.name}};
  if (to != nullptr) request["candidate"] = to->name;
  model::Result<nlohmann::json> answer;
  patroni::announce_switchover(
      context, [&] { answer = patroni::ask_patroni(context, "POST", "/switchover", request); });
  if (is_declined(answer)) return std::unexpected(answer.error());
  const auto is_replaced = [&] {
    return std::ranges::any_of(poll_servers(context).nodes, [&](const auto& node) {
      return node.id != from.id && node.accepts_writes();
    });
  };
  const Context stopping = watching(context, from, observe::ServerWork::shutdown);
  const Context replaying =
      to == nullptr ? stopping : watching(stopping, *to, observe::ServerWork::recovery);
  if (!ports::wait_until(is_replaced, replaying.deadline, kPatroniLeaderPoll))
    return std::unexpected(not_promoted_yet(answer));
  on_step(from.name + " has stepped down");
  return {};
}

// Prefers a standby that holds the leader key: it is already waiting at its gate. Otherwise the
// gate requires the most WAL.
const model::Node* candidate_for(const Context& context, const ManualFailover& wanted) {
  const auto holder = patroni::read_key(context, "leader").value_or(patroni::Key{}).value;
  auto nodes = poll_servers(context).nodes;
  std::erase_if(nodes, [](const auto& node) { return !node.is_candidate(); });
  const auto best = std::ranges::max_element(nodes, {}, [&](const model::NodeState& node) {
    const auto position = node.server->position();
    return std::tuple(node.name == holder, position.timeline, position.lsn,
                      wanted.to != nullptr && wanted.to->id == node.id,
                      -static_cast<std::int64_t>(node.server->backlog() / model::kNotableBacklog),
                      -node.id);
  });
  return best == nodes.end() ? nullptr : context.cluster.find(best->name);
}

// Forwards the request: only the candidate's own node can tell its gate that data loss is allowed.
model::Result<ManualFailoverOutcome> forward_to(const Context& context,
                                                const ManualFailover& wanted,
                                                const model::Node& candidate) {
  const auto answer = ask_agent(context, candidate,
                                {{"operation", "failover"},
                                 {"lost", wanted.lost.name},
                                 {"to", candidate.name},
                                 {"allow_data_loss", wanted.allow_data_loss}});
  if (!answer) return std::unexpected(answer.error());
  const auto* primary = context.cluster.find(model::field<std::string>(*answer, "primary", ""));
  return ManualFailoverOutcome{
      primary == nullptr ? &candidate : primary,
      model::ChangeNote{.loss = model::field<std::string>(*answer, "loss", "")}};
}

model::Result<ManualFailoverOutcome> order_failover(const Context& context,
                                                    const ManualFailover& wanted) {
  const auto* candidate = candidate_for(context, wanted);
  if (candidate == nullptr)
    return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                        .what = "no standby answers",
                                        .hint = "see pgmahout status"});
  if (candidate->id != context.self.id) return forward_to(context, wanted, *candidate);
  const auto key = patroni::read_key(context, "leader");
  if (!key)
    return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                        .what = "etcd has no quorum: " + key.error().what,
                                        .hint = "bring another host back"});
  if (auto done = patroni::note_wish(context); !done) return std::unexpected(done.error());
  if (wanted.allow_data_loss)
    if (auto done = patroni::allow_loss(context); !done) return std::unexpected(done.error());
  const auto before = last_change(context).value_or(model::ChangeNote{});
  model::Result<nlohmann::json> answer;
  if (key->value != candidate->name)
    answer = patroni::ask_patroni(context, "POST", "/failover", {{"candidate", candidate->name}});
  if (is_declined(answer)) return std::unexpected(answer.error());
  const auto is_recorded = [&] { return last_change(context).value_or(before).at != before.at; };
  if (!ports::wait_until(is_recorded, watching(context, observe::ServerWork::recovery).deadline,
                         kPatroniLeaderPoll))
    return std::unexpected(not_promoted_yet(answer));
  return ManualFailoverOutcome{candidate, last_change(context)};
}

// Only waits: Patroni and HAProxy add a node by themselves.
model::Result<void> await_member(const Context& context, const model::Node& node) {
  if (!node.is_backend()) return {};
  const auto is_member = [&] {
    const auto members = patroni::ask_members(context);
    return members && members->at(static_cast<std::size_t>(node.id)).up;
  };
  if (ports::wait_until(is_member, context.deadline, kPatroniLeaderPoll)) return {};
  return std::unexpected(model::Error{.what = "Patroni does not count it as a member",
                                      .node = node.name,
                                      .hint = "systemctl start pgmahout-patroni there"});
}

}  // namespace

const Manager& patroni_manager() {
  static constexpr Manager kManager{
      .pass_gate = patroni::pass_start_gate,
      .watch = patroni::watch,
      .heal = patroni::heal,
      .leadership = patroni::ask_leadership,
      .members = patroni::ask_members,
      .hand_over = order_switchover,
      .fail_over = order_failover,
      .attach = await_member,
      // Patroni runs the server, and notices its exit itself.
      .detach = [](const Context& /*context*/,
                   const model::Node& /*node*/) { return Manager::Done{}; },
      .set_paused = patroni::set_paused,
      .wait_for_standbys = patroni::set_strict,
      .counts_no_standby = patroni::lists_no_standby,
      .forget_leaders = patroni::forget_leaders,
      .reload = patroni::reload_service,
      .restart = patroni::restart_server,
      .inspect = patroni::inspect,
      .step_aside = patroni::step_aside};
  return kManager;
}

}  // namespace pgmahout::act
