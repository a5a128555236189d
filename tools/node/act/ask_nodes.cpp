#include "node/act/ask_nodes.hpp"

#include "model/json.hpp"
#include "node/act/network/lost_hosts.hpp"
#include "node/observe/server.hpp"
#include "observe/report_json.hpp"
#include "ports/agent/client.hpp"

namespace pgmahout::act {

model::Result<nlohmann::json> ask_agent(const Context& context, const model::Node& node,
                                        nlohmann::json request) {
  agent::Client client(context.shell, {context.layout.libexec + "/node"});
  return client.call(agent_of(context, node), std::move(request), context.deadline);
}

model::Result<model::ServerState> ask_server(const Context& context, const model::Node& node,
                                             ports::Duration timeout) {
  return observe::ask_server(context.sql, superuser_at(context, node),
                             context.deadline.within(timeout));
}

model::NodeState poll_server(const Context& context, const model::Node& node,
                             ports::Duration timeout) {
  return observe::node_state(context.cluster, node, ask_server(context, node, timeout));
}

model::Observation poll_servers(const Context& context, ports::Duration patience,
                                const std::set<int>& silent) {
  const Context bounded = within(context, patience);
  return {ports::at_once(context.runner, context.cluster.nodes, [&](const model::Node& node) {
    return poll_server(bounded, node, silent.contains(node.id) ? kLostHostTimeout : patience);
  })};
}

model::NodeState ask_through_agent(const Context& context, const model::Node& node,
                                   ports::Duration patience) {
  const auto answer = ask_agent(within(context, patience), node, {{"operation", "observe"}});
  auto state =
      answer ? observe::server_from_json(*answer).value_or(model::NodeState{}) : model::NodeState{};
  state.name = node.name;
  state.id = node.id;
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
