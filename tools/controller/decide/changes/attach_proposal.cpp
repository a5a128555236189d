#include "controller/decide/changes/attach_proposal.hpp"

#include <algorithm>

#include "controller/decide/changes/preconditions.hpp"
#include "decide/status/node_status.hpp"
#include "model/stack.hpp"

namespace pgmahout::decide {

namespace {

model::Precondition is_primary_or_streams(const Evidence& evidence, const model::Node& node) {
  const bool replicates = evidence.primary == &node || evidence.streams(node);
  return holds_unless("node.replicates",
                      replicates ? "" : node.name + " is not the primary and does not stream",
                      {.node = node.name});
}

bool is_up(const Evidence& evidence, const model::Node& node) {
  const auto* views = leading_views(evidence);
  if (views == nullptr) return false;
  return std::ranges::any_of(*views,
                             [&](const auto& view) { return view.id == node.id && view.up; });
}

}  // namespace

model::Proposal propose_attach(const model::Cluster& cluster, const model::Reports& reports,
                               const std::string& name) {
  const Evidence evidence = gather(cluster, reports);
  const model::Node* node = cluster.find(name);
  model::Proposal proposal{.command = "attach", .cluster = cluster.name, .to = name};
  proposal.preconditions = {node_answers(evidence, name, node)};
  if (node == nullptr) return proposal;
  require_kind("node.is_backend", node, &model::Node::is_backend, proposal);
  proposal.preconditions.push_back(is_primary_or_streams(evidence, *node));
  proposal.preconditions.push_back(leader_has_quorum(evidence));
  if (is_up(evidence, *node)) proposal.nothing_to_do = name + " is attached already";
  proposal.steps = {"tell " + model::traits_of(cluster).manager + " to use it again: " + name};
  return proposal;
}

}  // namespace pgmahout::decide
