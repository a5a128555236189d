#include "controller/decide/changes/failover_proposal.hpp"

#include <algorithm>

#include "controller/decide/changes/preconditions.hpp"
#include "decide/failover_decision.hpp"
#include "decide/retry.hpp"
#include "decide/status/evidence.hpp"

namespace pgmahout::decide {

namespace {

using model::Precondition;

Precondition no_node_is_primary(const Evidence& evidence) {
  const auto writers = evidence.nodes_where(&Evidence::accepts_writes);
  if (writers.empty()) return holds_unless("failover.no_primary", "");
  return holds_unless("failover.no_primary", writers.front() + " accepts writes",
                      {.node = writers.front()});
}

Precondition lost_primary_is_known(const model::Node* lost) {
  const char* unknown = "no standby reports which node it followed, or several nodes do not answer";
  return holds_unless("failover.lost_known", lost == nullptr ? unknown : "");
}

Precondition candidate_answers(const FailoverRequest& request, const Evidence& evidence) {
  const bool answers = std::ranges::any_of(evidence.seen.nodes, [&](const auto& node) {
    return node.is_candidate() && (request.to.empty() || node.name == request.to);
  });
  if (request.to.empty())
    return holds_unless("failover.standby", answers ? "" : "no standby answers");
  return holds_unless("failover.candidate",
                      answers ? "" : request.to + " is no standby, or does not answer",
                      {.node = request.to});
}

Precondition loss_is_excluded(const model::Replication& replication, const Evidence& evidence,
                              const model::Node* lost) {
  const char* unproven =
      "too few standbys answer: an unreachable one may have acknowledged commits that no other has";
  if (const auto doubt = committed_alone(evidence.seen); replication.is_strict() && !doubt.empty())
    return holds_unless("failover.proof", doubt, {},
                        "bring the old primary back; or give its last commits up with "
                        "--allow-data-loss");
  const int lost_id = lost == nullptr ? -1 : lost->id;
  return holds_unless("failover.proof",
                      too_few_standbys(evidence.seen, lost_id, replication) ? unproven : "");
}

// Unless confirmations prove that nothing is lost, no node is promoted in the smaller part of a
// split network, not even by hand.
Precondition enough_hosts_answer(const model::Replication& replication, const Evidence& evidence) {
  const auto silent = evidence.nodes_where(&Evidence::is_silent);
  return holds_unless("failover.majority",
                      too_few_hosts(replication, silent.size(), evidence.cluster.nodes.size()));
}

Precondition no_other_failover(const Evidence& evidence) {
  for (const auto& node : evidence.seen.nodes)
    if (node.server && (node.server->in_turn || node.server->promoting))
      return holds_unless("failover.alone", node.name + " takes part in a failover");
  return holds_unless("failover.alone", "");
}

const model::Node* lost_node(const Evidence& evidence) {
  const auto call = failover_to_retry({.seen = evidence.seen});
  if (!call) return nullptr;
  return &evidence.cluster.at(call->node_id);
}

}  // namespace

model::Proposal propose_failover(const FailoverRequest& request) {
  const Evidence evidence = gather(request.cluster, request.reports);
  const model::Node* lost = lost_node(evidence);
  model::Proposal proposal{
      .command = "failover", .cluster = request.cluster.name, .to = request.to};
  if (lost != nullptr) proposal.from = lost->name;
  proposal.preconditions = {no_node_is_primary(evidence), candidate_answers(request, evidence)};
  require_kind("node.may_lead", request.cluster.find(request.to), &model::Node::may_lead, proposal);
  if (!proposal.preconditions.front().holds) return proposal;
  for (const auto& node : request.cluster.nodes)
    if (!request.allow_other_sorting && node.may_lead() &&
        (request.to.empty() || request.to == node.name))
      require_same_sorting(evidence, &node, proposal);
  proposal.preconditions.push_back(lost_primary_is_known(lost));
  proposal.preconditions.push_back(no_other_failover(evidence));
  auto replication = request.cluster.replication;
  if (request.allow_data_loss) replication.durability = model::Durability::preferred;
  proposal.preconditions.push_back(loss_is_excluded(replication, evidence, lost));
  proposal.preconditions.push_back(enough_hosts_answer(replication, evidence));
  return proposal;
}

}  // namespace pgmahout::decide
