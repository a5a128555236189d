#include "controller/decide/changes/reload_proposal.hpp"

#include "controller/decide/changes/preconditions.hpp"
#include "model/stack.hpp"

namespace pgmahout::decide {

namespace {

model::Precondition runs(const Evidence& evidence, const model::Node& node) {
  return holds_unless("node.runs",
                      evidence.server(node) == nullptr ? "it does not answer there" : "",
                      {.node = node.name});
}

}  // namespace

model::Proposal propose_reload(const model::Cluster& cluster, const model::Reports& reports,
                               const std::vector<std::string>& names) {
  const Evidence evidence = gather(cluster, reports);
  model::Proposal proposal{.command = "reload", .cluster = cluster.name};
  std::vector<std::string> wanted = names;
  if (wanted.empty())
    for (const model::Node& node : cluster.nodes) wanted.push_back(node.name);
  for (const std::string& name : wanted) {
    const model::Node* node = cluster.find(name);
    proposal.preconditions.push_back(node_answers(evidence, name, node));
    if (node != nullptr && node->has_server() && evidence.report(*node) != nullptr)
      proposal.preconditions.push_back(runs(evidence, *node));
  }
  proposal.steps = {"read the files of PostgreSQL and " + model::traits_of(cluster).manager +
                    " again: " + listed(wanted)};
  return proposal;
}

}  // namespace pgmahout::decide
