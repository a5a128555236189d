#include "node/act/poll_servers.hpp"

#include "node/act/lost_hosts.hpp"
#include "node/observe/server.hpp"

namespace pgmahout::act {

model::Observation poll_servers(const Context& context, ports::Duration patience,
                                const std::set<int>& silent) {
  const auto deadline = context.deadline.within(patience);
  return {ports::at_once(context.runner, context.cluster.nodes, [&](const model::Node& node) {
    const auto limit = silent.contains(node.id) ? deadline.within(kLostHostTimeout) : deadline;
    return observe::node_state(
        context.cluster, node,
        observe::ask_server(context.sql, superuser_at(context, node), limit));
  })};
}

}  // namespace pgmahout::act
