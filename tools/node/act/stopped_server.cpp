#include "node/act/stopped_server.hpp"

#include "model/json.hpp"
#include "node/observe/server.hpp"
#include "observe/report_json.hpp"
#include "ports/agent/client.hpp"

namespace pgmahout::act {

std::optional<model::StoppedServer> ask_stopped_server(const Context& context,
                                                       const model::Node& node,
                                                       ports::Duration patience) {
  agent::Client client(context.shell, {context.layout.libexec + "/node"});
  const auto answer = client.call(agent_of(context, node), {{"operation", "observe"}},
                                  context.deadline.within(patience));
  if (!answer) return std::nullopt;
  auto server = observe::server_from_json(*answer).value_or(model::NodeState{}).stopped;
  if (server) server->follows = observe::name_at(context.cluster, server->follows_host);
  return server;
}

model::Timeline ask_timeline(const Context& context, const model::Node& node,
                             ports::Duration patience) {
  agent::Client client(context.shell, {context.layout.libexec + "/node"});
  const auto answer = client.call(agent_of(context, node), {{"operation", "timeline"}},
                                  context.deadline.within(patience));
  return {answer ? model::field<std::uint32_t>(*answer, "timeline", 0) : 0};
}

}  // namespace pgmahout::act
