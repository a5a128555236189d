#include "controller/decide/changes/fence_proposal.hpp"

#include "controller/decide/changes/preconditions.hpp"
#include "decide/present_primary.hpp"

namespace pgmahout::decide {

namespace {

const model::NodeState& seen_of(const Evidence& evidence, const model::Node& node) {
  return evidence.seen.at(node.id);
}

// The node that the standbys follow has acknowledged commits, so it is never given up for a node
// that they do not follow.
const model::Node* primary_without(const Evidence& evidence, const model::Node& node) {
  const auto& replication = evidence.cluster.replication;
  auto rest = evidence.seen;
  rest.nodes.at(static_cast<std::size_t>(node.id)).server.reset();
  const auto* other = present_primary(rest, replication);
  if (other == nullptr) return nullptr;
  if (keeps_its_standbys(seen_of(evidence, node), evidence.seen, replication) &&
      !keeps_its_standbys(*other, evidence.seen, replication))
    return nullptr;
  return evidence.cluster.find(other->name);
}

std::vector<std::string> writers_beside(const Evidence& evidence, const model::Node& node) {
  auto names = evidence.nodes_where(&Evidence::accepts_writes);
  std::erase(names, node.name);
  return names;
}

model::Precondition is_not_primary(const Evidence& evidence, const model::Node& node) {
  const RuleNames names{.node = node.name};
  if (seen_of(evidence, node).accepts_writes())
    return holds_unless("fence.standby", "it accepts writes", names);
  if (evidence.primary != nullptr || !evidence.report(node)->postmaster ||
      evidence.server(node) != nullptr)
    return holds_unless("fence.standby", "", names);
  return holds_unless("fence.standby",
                      "it runs but does not report its role, and no other node is primary", names,
                      "see pgmahout diagnose");
}

model::Precondition another_stays(const Evidence& evidence, const model::Node& node,
                                  const std::vector<std::string>& writers) {
  const auto stale = listed(writers, "is a stale primary", "are stale primaries");
  return holds_unless("fence.other_primary",
                      primary_without(evidence, node) == nullptr ? stale : "",
                      {.node = node.name, .other = writers.front()});
}

std::vector<model::Precondition> may_be_down(const Evidence& evidence, const model::Node& node) {
  const auto writers = writers_beside(evidence, node);
  if (seen_of(evidence, node).accepts_writes() && !writers.empty())
    return {another_stays(evidence, node, writers)};
  return {is_not_primary(evidence, node), commits_go_on_without(evidence, node)};
}

// As in decide_rejoin(): a node is not rewound for a primary on an older timeline that its standbys
// have left, nor when the two timeline histories cannot be told apart.
bool may_rejoin(const Evidence& evidence, const model::NodeState& node,
                const model::NodeState& other) {
  const auto& own = *node.server;
  if (own.timeline == other.server->timeline)
    return lineage_of(own.position(), own.history, other.server->history) ==
           model::Lineage::unknown;
  return own.timeline < other.server->timeline ||
         keeps_its_standbys(other, evidence.seen, evidence.cluster.replication);
}

std::string loss_step(const Evidence& evidence, const model::NodeState& node,
                      const model::NodeState& other) {
  const std::string what = "give up what only " + node.name + " has written";
  if (may_rejoin(evidence, node, other))
    return what + ", when it becomes a standby of " + other.name + ": it is kept there as WAL";
  return what + ": it comes back by pgmahout clone " + node.name +
         " --replace, which throws that away";
}

std::vector<std::string> steps_of(const Evidence& evidence, const model::Node& node) {
  const auto& itself = seen_of(evidence, node);
  const auto* other = itself.accepts_writes() ? primary_without(evidence, node) : nullptr;
  std::vector<std::string> steps{
      std::string(node.witness ? "stop the witness" : "stop PostgreSQL") +
      " and keep it down, over reboots: " + node.name};
  if (other != nullptr) steps.push_back(loss_step(evidence, itself, seen_of(evidence, *other)));
  return steps;
}

}  // namespace

const model::Node* primary_beside(const model::Cluster& cluster, const model::Reports& reports,
                                  const std::string& name) {
  const Evidence evidence = gather(cluster, reports);
  const model::Node* node = cluster.find(name);
  if (node == nullptr || !seen_of(evidence, *node).accepts_writes()) return nullptr;
  return primary_without(evidence, *node);
}

model::Proposal propose_fence(const model::Cluster& cluster, const model::Reports& reports,
                              const std::string& name) {
  const Evidence evidence = gather(cluster, reports);
  const model::Node* node = cluster.find(name);
  model::Proposal proposal{.command = "fence", .cluster = cluster.name, .to = name};
  proposal.preconditions = {node_answers(evidence, name, node)};
  const auto* report = node == nullptr ? nullptr : evidence.report(*node);
  if (report == nullptr) return proposal;
  for (const auto& condition : may_be_down(evidence, *node))
    proposal.preconditions.push_back(condition);
  const bool is_held = report->fence && report->fence->held;
  if (is_held && !report->postmaster) proposal.nothing_to_do = name + " is held down already";
  proposal.steps = steps_of(evidence, *node);
  return proposal;
}

model::Proposal propose_unfence(const model::Cluster& cluster, const model::Reports& reports,
                                const std::string& name) {
  const Evidence evidence = gather(cluster, reports);
  const model::Node* node = cluster.find(name);
  model::Proposal proposal{.command = "unfence", .cluster = cluster.name, .to = name};
  proposal.preconditions = {node_answers(evidence, name, node)};
  const auto* report = node == nullptr ? nullptr : evidence.report(*node);
  if (report == nullptr) return proposal;
  if (!report->fence)
    proposal.nothing_to_do = name + " is not fenced";
  else if (!report->fence->held)
    proposal.nothing_to_do = name + " was not fenced by hand: pgmahout-heal makes it a standby " +
                             "when it can, and pgmahout rejoin " + name + " does so now";
  proposal.steps = {"let it become a standby of the primary again: " + name};
  return proposal;
}

}  // namespace pgmahout::decide
