#include "controller/decide/changes/reboot_proposal.hpp"

#include <algorithm>

#include "controller/decide/changes/left_behind.hpp"
#include "controller/decide/changes/preconditions.hpp"
#include "controller/decide/changes/switchover_proposal.hpp"
#include "model/layout.hpp"
#include "model/stack.hpp"

namespace pgmahout::decide {

namespace {

using RebootOrder = std::vector<const model::Node*>;

RebootOrder reboot_order(const Evidence& evidence, const RebootRequest& request) {
  RebootOrder order;
  for (const auto& node : evidence.cluster.nodes)
    if ((request.names.empty() || std::ranges::contains(request.names, node.name)) &&
        (!request.only_waiting || waits_for_reboot(evidence, node)))
      order.push_back(&node);
  const bool has_other_successor =
      std::ranges::any_of(evidence.cluster.nodes, [&](const model::Node& node) {
        return node.may_lead() && &node != evidence.primary && !evidence.holds_vip(node);
      });
  std::ranges::stable_sort(order, {}, [&](const model::Node* node) {
    if (node == evidence.primary) return 2;
    if (evidence.holds_vip(*node)) return has_other_successor ? 3 : 1;
    return 0;
  });
  return order;
}

// It is one that will not reboot afterwards.
const model::Node* successor_in(const Evidence& evidence, const RebootOrder& order) {
  const auto* best = best_candidate(evidence);
  if (best == nullptr || best != order.back()) return best;
  const auto& nodes = evidence.cluster.nodes;
  const auto other = std::ranges::find_if(nodes, [&](const model::Node& node) {
    return node.may_lead() && &node != evidence.primary && &node != best;
  });
  return other == nodes.end() ? best : &*other;
}

// Two votes are a quorum too, while the node that has just rebooted is still on its way.
model::Precondition all_have_quorum(const Evidence& evidence) {
  const auto outside = evidence.nodes_where([](const Evidence& all, const model::Node& node) {
    const auto* report = all.report(node);
    const auto arbiter = model::layout_of(all.cluster, node).arbiter_service;
    return report != nullptr && (!report->watchdog || !report->watchdog->quorum ||
                                 (!arbiter.empty() && !all.runs_unit(node, arbiter)));
  });
  if (outside.empty()) return leader_has_quorum(evidence);
  return holds_unless("manager.quorum", listed(outside, "is not part of it", "are not part of it"),
                      {.manager = model::traits_of(evidence.cluster).manager});
}

std::vector<model::Precondition> can_spare_a_node(const Evidence& evidence) {
  std::vector conditions{
      every_node_answers(evidence), one_primary(evidence),     others_stream(evidence),
      no_node_is_fenced(evidence),  all_are_guarded(evidence), all_have_quorum(evidence),
      manager_agrees(evidence),     not_paused(evidence),      no_failover_at_work(evidence)};
  for (const model::Node& node : evidence.cluster.backends())
    if (evidence.primary != &node && evidence.streams(node))
      conditions.push_back(candidate_is_near(evidence, node));
  return conditions;
}

}  // namespace

bool waits_for_reboot(const Evidence& evidence, const model::Node& node) {
  const auto* report = evidence.report(node);
  return report != nullptr && report->trouble(model::kRebootTrouble) != nullptr;
}

model::Proposal propose_reboot(const Evidence& evidence, const RebootRequest& request) {
  model::Proposal proposal{.command = "reboot",
                           .cluster = evidence.cluster.name,
                           .preconditions = can_spare_a_node(evidence),
                           .update = model::Update{}};
  for (const auto& name : request.names)
    if (evidence.cluster.find(name) == nullptr)
      proposal.preconditions.push_back(holds_unless("nodes.known", "the cluster has no " + name));
  const auto order = reboot_order(evidence, request);
  if (order.empty() && proposal.allowed()) proposal.nothing_to_do = "no node waits for a reboot";
  for (const auto* node : order) {
    if (node == evidence.primary && request.keeps_primary) {
      proposal.update->keeps_primary = true;
      proposal.notes.emplace_back(kKeepsUnloggedRows);
      proposal.steps.push_back("pause automatic failover until it is back: " + node->name);
    } else if (node == evidence.primary) {
      const auto* successor = successor_in(evidence, order);
      proposal.preconditions.push_back(candidate_exists(successor));
      require_same_sorting(evidence, successor, proposal);
      proposal.from = proposal.update->gives_place = node->name;
      if (successor != nullptr) proposal.to = successor->name;
      proposal.steps.push_back("make " + proposal.to + " primary instead of " + node->name);
    }
    if (evidence.holds_vip(*node))
      proposal.steps.push_back(
          "let open transactions end, and move the clients' address: they reconnect once");
    if (node != evidence.primary && !commits_go_on_without(evidence, *node).holds)
      proposal.notes.push_back("commits wait while " + node->name + " reboots");
    proposal.steps.push_back("reboot, and wait until it is back in service: " + node->name);
    proposal.update->nodes.push_back({.node = node->name, .host = true});
  }
  return proposal;
}

}  // namespace pgmahout::decide
