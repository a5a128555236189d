#include "facts.hpp"

#include <algorithm>

#include "controller/observe/expect.hpp"
#include "status_line.hpp"

namespace pgmahout::cli {

bool complete_facts(model::Cluster& cluster, const agent::Questions& questions) {
  const StatusLine asking("gathering facts from every node");
  bool complete = true;
  for (const auto& [name, facts] : agent::ask_facts(questions)) {
    const auto node = std::ranges::find(cluster.nodes, name, &model::Node::name);
    if (facts) observe::add_facts(*node, *facts);
    complete = complete && facts.has_value();
  }
  return complete;
}

}  // namespace pgmahout::cli
