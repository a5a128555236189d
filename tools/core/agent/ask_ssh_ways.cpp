#include "agent/ask_ssh_ways.hpp"

#include "observe/ssh_way.hpp"

namespace pgmahout::agent {

model::Result<void> ask_ssh_ways(ports::Shell& shell, ports::TaskRunner& runner,
                                 model::Cluster& cluster, const ports::Deadline& deadline) {
  auto answers = ports::at_once(runner, cluster.nodes, [&](const model::Node& node) {
    return observe::ask_ssh_way(shell,
                                {.node = node.name,
                                 .host = node.ssh_host,
                                 .port = node.controller_port,
                                 .user = node.ssh_user,
                                 .words = node.ssh_words},
                                deadline);
  });
  for (std::size_t index = 0; index < answers.size(); ++index) {
    if (!answers[index]) return std::unexpected(answers[index].error());
    cluster.nodes[index].ssh_way = std::move(*answers[index]);
  }
  return {};
}

}  // namespace pgmahout::agent
