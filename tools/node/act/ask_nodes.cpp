#include "node/act/ask_nodes.hpp"

#include <algorithm>

#include "decide/present_primary.hpp"
#include "model/json.hpp"
#include "node/act/network/lost_hosts.hpp"
#include "node/act/witness_state.hpp"
#include "node/observe/server.hpp"
#include "observe/report_json.hpp"
#include "ports/agent/client.hpp"
#include "ports/agent/wire.hpp"

namespace pgmahout::act {

namespace {

// A login by SSH takes longer than one to a server.
constexpr ports::Duration kAgentLoginMargin{1000};

model::Result<model::ServerState> ask_witness(const Context& context, const model::Node& node,
                                              ports::Duration timeout) {
  if (!context.cluster.keeps_wal(node))
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::refused, .what = "a witness runs no server", .node = node.name});
  if (node.id == context.self.id) return witness::own_state(context);
  if (timeout > kLostHostTimeout) timeout += kAgentLoginMargin;
  return state_of_witness(ask_agent(within(context, timeout), node, {{"operation", "observe"}}));
}

}  // namespace

model::Result<model::ServerState> state_of_witness(const model::Result<nlohmann::json>& answer) {
  auto state = answer ? observe::server_from_json(*answer) : std::unexpected(answer.error());
  if (!state) return std::unexpected(state.error());
  if (state->server) return std::move(*state->server);
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::refused,
      .what = model::field<std::string>(*answer, "why", "it does not know that it is a witness")});
}

model::Result<nlohmann::json> ask_agent(const Context& context, const model::Node& node,
                                        nlohmann::json request,
                                        const agent::OnProgress& on_progress) {
  if (context.cluster.backup.is_second) request[agent::kSecondRepositoryField] = true;
  agent::Client client(context.shell, {context.layout.libexec + "/node"});
  return client.call(agent_of(context, node), std::move(request), context.deadline, on_progress);
}

Context watching(const Context& context, const model::Node& node, observe::ServerWork work) {
  if (node.id == context.self.id) return watching(context, work);
  if (node.ssh_port == 0) return context;
  static constexpr ports::Duration kMarksInterval{4000};
  static constexpr ports::Duration kMarksTimeout{2000};
  auto& clock = context.deadline.clock();
  const auto look = [&, asked = clock.now()]() mutable -> std::optional<ports::WorkMarks> {
    if (clock.since(asked) < kMarksInterval) return std::nullopt;
    const auto answer = ask_agent(within(context, kMarksTimeout), node, {{"operation", "work"}});
    asked = clock.now();
    return answer ? std::optional(observe::marks_from_json(*answer)) : std::nullopt;
  };
  Context watched = context;
  watched.deadline = context.deadline.watching(observe::server_works(work, look));
  return watched;
}

model::Result<model::ServerState> ask_server(const Context& context, const model::Node& node,
                                             ports::Duration timeout) {
  if (node.witness) return ask_witness(context, node, timeout);
  return observe::ask_server(context.sql, superuser_at(context, node),
                             context.deadline.within(timeout));
}

model::NodeState poll_server(const Context& context, const model::Node& node,
                             ports::Duration timeout) {
  return observe::node_state(context.cluster, node, ask_server(context, node, timeout));
}

model::Observation poll_servers(const Context& context, ports::Duration patience,
                                const std::set<int>& silent) {
  return {ports::at_once(context.runner, context.cluster.nodes, [&](const model::Node& node) {
    return poll_server(context, node,
                       silent.contains(node.id) ? std::min(kLostHostTimeout, patience) : patience);
  })};
}

model::Observation poll_for_primary(const Context& context, int lost_id) {
  constexpr ports::Duration kSlowPrimaryTimeout{20000};
  constexpr ports::Duration kSlowPrimaryPoll{200};
  const auto is_slow = [&](const model::NodeState& node) {
    return node.id != lost_id && node.may_lead && node.silence &&
           node.silence->kind == model::ErrorKind::no_answer;
  };
  model::Observation seen;
  const auto is_known = [&] {
    seen = poll_servers(context);
    return decide::present_primary(seen, context.cluster.replication, lost_id) != nullptr ||
           std::ranges::none_of(seen.nodes, is_slow);
  };
  std::ignore =
      ports::wait_until(is_known, context.deadline.within(kSlowPrimaryTimeout), kSlowPrimaryPoll);
  return seen;
}

model::NodeState ask_through_agent(const Context& context, const model::Node& node,
                                   ports::Duration patience) {
  const auto answer = ask_agent(within(context, patience), node, {{"operation", "observe"}});
  auto state = model::unobserved(context.cluster, node);
  if (auto told = answer ? observe::server_from_json(*answer) : std::unexpected(answer.error())) {
    state.server = std::move(told->server);
    state.stopped = std::move(told->stopped);
  }
  if (state.stopped)
    state.stopped->follows = observe::name_at(context.cluster, state.stopped->follows_host);
  return state;
}

std::optional<model::StoppedServer> ask_stopped_server(const Context& context,
                                                       const model::Node& node,
                                                       ports::Duration patience) {
  return ask_through_agent(context, node, patience).stopped;
}

model::Timeline ask_timeline(const Context& context, const model::Node& node,
                             ports::Duration patience) {
  const auto answer = ask_agent(within(context, patience), node, {{"operation", "timeline"}});
  return {answer ? model::field<std::uint32_t>(*answer, "timeline", 0) : 0};
}

}  // namespace pgmahout::act
