#include "controller/decide/changes/restart_proposal.hpp"

#include <algorithm>

#include "controller/decide/changes/preconditions.hpp"
#include "controller/decide/changes/switchover_proposal.hpp"
#include "model/stack.hpp"

namespace pgmahout::decide {

namespace {

bool is_wanted(const RestartRequest& request, const model::Node& node) {
  return request.names.empty() || std::ranges::contains(request.names, node.name);
}

bool is_stopped(const Evidence& evidence, const model::Node& node) {
  const auto* report = evidence.report(node);
  return node.has_server() && report != nullptr && !report->postmaster;
}

// Restarting such a node takes no working standby away.
bool is_away(const Evidence& evidence, const model::Node& node) {
  return is_stopped(evidence, node) || evidence.is_idle_standby(node);
}

RestartOrder order_of(const RestartRequest& request, const Evidence& evidence) {
  RestartOrder order;
  for (const model::Node& node : request.cluster.servers()) {
    if (!is_wanted(request, node)) continue;
    if (evidence.primary == &node)
      order.primary = &node;
    else
      order.standbys.push_back(&node);
  }
  std::ranges::stable_partition(order.standbys,
                                [&](const auto* node) { return is_away(evidence, *node); });
  if (order.primary != nullptr && !request.in_place) order.successor = best_candidate(evidence);
  return order;
}

model::Precondition names_are_known(const RestartRequest& request) {
  std::vector<std::string> unknown;
  for (const std::string& name : request.names)
    if (request.cluster.find(name) == nullptr) unknown.push_back(name);
  return holds_unless("nodes.known",
                      unknown.empty() ? "" : "the cluster has no " + listed(unknown));
}

// The other nodes must stream while one restarts. A standby that does not stream is no obstacle if
// the user names it: the restart is meant to repair it.
model::Precondition others_stream_meanwhile(const RestartRequest& request,
                                            const Evidence& evidence) {
  return others_stream(evidence, [&](const model::Node& node) {
    return request.names.empty() ? is_stopped(evidence, node)
                                 : is_wanted(request, node) && is_away(evidence, node);
  });
}

std::vector<std::string> steps_of(const RestartOrder& order, const std::string& manager) {
  std::vector<std::string> steps;
  for (const auto* node : order.standbys)
    steps.push_back("restart, and wait until it streams and " + manager +
                    " uses it: " + node->name);
  if (order.primary != nullptr && order.successor != nullptr)
    steps.push_back("make " + order.successor->name + " primary, which restarts " +
                    order.primary->name + " as a standby");
  return steps;
}

}  // namespace

std::vector<const model::Node*> servers_to_revive(const RestartRequest& request) {
  std::vector<const model::Node*> nodes;
  for (const model::Node& node : request.cluster.servers()) {
    const auto& report = request.reports.at(node.id);
    if (!is_wanted(request, node) || !report || !report->postmaster || report->server ||
        report->fence)
      continue;
    if (report->rejects || !request.names.empty() ||
        report->server.error().kind == model::ErrorKind::no_answer)
      nodes.push_back(&node);
  }
  std::ranges::stable_partition(
      nodes, [&](const auto* node) { return !request.reports.at(node->id)->ran_as_primary; });
  return nodes;
}

RestartOrder restart_order(const RestartRequest& request) {
  return order_of(request, gather(request.cluster, request.reports));
}

model::Proposal propose_restart(const RestartRequest& request) {
  const Evidence evidence = gather(request.cluster, request.reports);
  const RestartOrder order = order_of(request, evidence);
  model::Proposal proposal{.command = "restart", .cluster = request.cluster.name};
  for (const auto* node : servers_to_revive(request))
    proposal.steps.push_back("restart in its present role, because it admits no login: " +
                             node->name);
  if (!proposal.steps.empty()) {
    proposal.preconditions = {names_are_known(request), no_failover_at_work(evidence)};
    return proposal;
  }
  proposal.preconditions = {
      names_are_known(request),     every_node_answers(evidence),
      one_primary(evidence),        others_stream_meanwhile(request, evidence),
      no_node_is_fenced(evidence),  all_are_guarded(evidence),
      no_failover_at_work(evidence)};
  if (order.primary != nullptr && !request.in_place) {
    proposal.from = order.primary->name;
    if (order.successor != nullptr) proposal.to = order.successor->name;
    for (const auto& condition :
         {candidate_exists(order.successor), leader_has_quorum(evidence), not_paused(evidence)})
      proposal.preconditions.push_back(condition);
    require_same_sorting(evidence, order.successor, proposal);
  }
  if (request.names.size() == 1)
    require_kind("node.has_server", request.cluster.find(request.names.front()),
                 &model::Node::has_server, proposal);
  proposal.steps = steps_of(order, model::traits_of(request.cluster).manager);
  if (order.primary != nullptr && request.in_place)
    proposal.steps.push_back("pause automatic failover, restart " + order.primary->name +
                             " as the primary, and resume: clients wait until it is back");
  return proposal;
}

}  // namespace pgmahout::decide
