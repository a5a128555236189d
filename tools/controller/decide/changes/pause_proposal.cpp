#include "controller/decide/changes/pause_proposal.hpp"

#include "decide/status/evidence.hpp"

namespace pgmahout::decide {

// A node that does not answer is included, and reported if it misses the request: it may lead when
// it is back, and would then replace a primary.
model::Proposal propose_pause(const model::Cluster& cluster, const model::Reports& reports,
                              bool pause) {
  model::Proposal proposal{.command = pause ? "pause" : "resume", .cluster = cluster.name};
  std::vector<std::string> to_change;
  for (const model::Node& node : cluster.nodes) {
    const auto& report = reports.at(node.id);
    if (!report || report->pause.has_value() != pause) to_change.push_back(node.name);
  }
  if (to_change.empty())
    proposal.nothing_to_do =
        pause ? "automatic failover is paused already" : "automatic failover is not paused";
  else
    proposal.steps.push_back(
        (pause ? "pause automatic failover on: " : "resume automatic failover on: ") +
        listed(to_change));
  return proposal;
}

}  // namespace pgmahout::decide
