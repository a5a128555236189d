#include "controller/decide/changes/alone_proposal.hpp"

#include "controller/decide/changes/preconditions.hpp"
#include "model/stack.hpp"

namespace pgmahout::decide {

model::Proposal propose_going_alone(const Evidence& evidence) {
  const auto& cluster = evidence.cluster;
  model::Proposal proposal{
      .command = "go-alone", .cluster = cluster.name, .preconditions = {one_primary(evidence)}};
  if (!proposal.allowed()) return proposal;
  const auto& server = *evidence.server(*evidence.primary);
  const auto needed = cluster.replication.confirmations;
  proposal.to = evidence.primary->name;
  if (std::ranges::count_if(server.standbys, confirms_commits) >= needed)
    proposal.nothing_to_do = "standbys acknowledge the commits of " + proposal.to;
  if (cluster.replication.synchronous == model::Synchronous::off ||
      cluster.replication.standbys_lost == model::StandbysLost::degrade)
    proposal.nothing_to_do = "the inventory lets " + proposal.to + " commit alone";
  const auto others = evidence.nodes_where([](const Evidence& all, const model::Node& node) {
    // A manager that chooses the standbys itself has its list of them on the other hosts too.
    return &node != all.primary && !all.is_silent(node) &&
           (all.cluster.confirms(node) || model::traits_of(all.cluster).runs_server);
  });
  proposal.preconditions.push_back(holds_unless(
      "alone.known", std::ssize(others) >= needed ? "" : "too few of the other hosts answer"));
  proposal.steps = {"record on " + listed(others) + " that no failover has a proof from now on",
                    "let " + proposal.to + " commit without a standby, until one has caught up"};
  proposal.notes = {"until then, new commits exist on one disk only. If " + proposal.to +
                    " is lost, so are they, and only pgmahout failover --allow-data-loss "
                    "promotes a standby"};
  return proposal;
}

model::Proposal propose_survivor(const Evidence& evidence, const std::string& name) {
  const auto* survivor = evidence.cluster.find(name);
  const auto others = evidence.nodes_where([&](const Evidence& all, const model::Node& node) {
    return &node != survivor && !all.is_silent(node);
  });
  model::Proposal proposal{
      .command = "go-alone",
      .cluster = evidence.cluster.name,
      .to = name,
      .preconditions = {node_answers(evidence, name, survivor),
                        holds_unless("alone.last",
                                     others.empty() ? "" : listed(others, "answers", "answer"),
                                     {.node = name})},
      .steps = {"restart " + name + " as the primary, on a new timeline",
                "let it serve and commit alone, until a standby has caught up"},
      .notes = {"the lost nodes may have had commits that " + name +
                    " lacks. If one returns, they are set aside and reported",
                "lost nodes that return together, and cannot reach " + name +
                    ", may serve beside it. Keep them off, or wipe them",
                "new commits exist on one disk only, until site.yml has set up new hosts"}};
  require_kind("node.has_server", survivor, &model::Node::has_server, proposal);
  return proposal;
}

}  // namespace pgmahout::decide
