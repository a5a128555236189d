#include "controller/decide/drill/drill_proposal.hpp"

#include "controller/decide/changes/preconditions.hpp"
#include "controller/decide/changes/switchover_proposal.hpp"
#include "decide/status/status.hpp"

namespace pgmahout::decide {

namespace {

using model::DrillScenario;
using model::Precondition;

constexpr std::size_t kFewestNodes = 3;

Precondition has_three_nodes(const model::Cluster& cluster) {
  const auto nodes = cluster.nodes.size();
  return holds_unless("drill.three_nodes",
                      nodes < kFewestNodes ? "it has " + std::to_string(nodes) : "");
}

Precondition status_is_healthy(const DrillRequest& request) {
  const auto complaints = complaints_of(request.cluster, request.reports);
  return holds_unless("drill.healthy", complaints.empty() ? "" : complaints.front());
}

const model::Node* victim_of(DrillScenario scenario, const Evidence& evidence) {
  return scenario == DrillScenario::leader ? evidence.leader : evidence.primary;
}

}  // namespace

std::vector<std::string> complaints_of(const model::Cluster& cluster,
                                       const model::Reports& reports) {
  std::vector<std::string> complaints;
  for (const auto& finding : judge_status(cluster, reports).findings)
    if (finding.severity > model::Severity::note)
      complaints.push_back((finding.node.empty() ? "" : finding.node + ": ") + finding.what);
  return complaints;
}

model::Proposal propose_drill(const DrillRequest& request) {
  const Evidence evidence = gather(request.cluster, request.reports);
  model::Proposal proposal{
      .command = "drill",
      .cluster = request.cluster.name,
      .preconditions = {has_three_nodes(request.cluster), every_node_answers(evidence),
                        one_primary(evidence), others_stream(evidence), no_node_is_fenced(evidence),
                        all_are_guarded(evidence), leader_has_quorum(evidence),
                        manager_agrees(evidence), not_paused(evidence),
                        no_failover_at_work(evidence), status_is_healthy(request)},
      .steps = request.steps};
  if (const auto* victim = victim_of(request.scenario, evidence)) proposal.from = victim->name;
  const auto* next = best_candidate(evidence);
  if (request.scenario == DrillScenario::switchover && next != nullptr) proposal.to = next->name;
  return proposal;
}

}  // namespace pgmahout::decide
