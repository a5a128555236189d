#include "controller/decide/changes/switchover_proposal.hpp"

#include <algorithm>
#include <tuple>

#include "controller/decide/changes/preconditions.hpp"

namespace pgmahout::decide {

namespace {

using model::Precondition;

// Lag is compared in whole segments. A few bytes change all the time, and the proposed standby must
// be the one that is promoted.
constexpr std::int64_t kWalSegmentBytes = std::int64_t{16} << 20U;

Precondition candidate_is_known(const SwitchoverRequest& request, const model::Node* candidate) {
  if (request.to.empty()) return candidate_exists(candidate);
  return holds_unless("node.known", candidate == nullptr ? "the cluster has no such node" : "",
                      {.node = request.to});
}

// Why that standby would make a poor primary, as its own node knows; empty if it is sound.
std::string flaw_of(const Evidence& evidence, const model::Node& node) {
  const auto* report = evidence.report(node);
  for (const char* topic :
       {model::kHandoverTrouble, model::kFullTrouble, model::kPagesTrouble, model::kLacksTrouble})
    if (const auto* trouble = report == nullptr ? nullptr : report->trouble(topic))
      return (trouble->topic == model::kLacksTrouble ? "it lacks " : "") + trouble->what;
  return "";
}

// The user gets the node that was confirmed.
const model::Node* candidate_of(const SwitchoverRequest& request, const Evidence& evidence) {
  if (!request.to.empty()) return request.cluster.find(request.to);
  if (request.agreed != nullptr) return request.cluster.find(request.agreed->to);
  return best_candidate(evidence);
}

// How the situation differs from what the user confirmed; empty if it does not.
std::string difference(const model::Proposal& now, const model::Proposal& agreed) {
  if (now.from.empty()) return "no node is primary";
  if (now.from != agreed.from) return now.from + " is primary";
  if (now.to == agreed.to) return "";
  return (now.to.empty() ? "no node" : now.to) + " would be promoted";
}

Precondition is_as_agreed(const model::Proposal& now, const model::Proposal& agreed) {
  return holds_unless("candidate.confirmed", difference(now, agreed),
                      {.node = agreed.to, .other = agreed.from});
}

}  // namespace

const model::Node* best_candidate(const Evidence& evidence) {
  const auto rank = [&](const model::Node& node) {
    const auto* row = evidence.row(node);
    const bool confirms = row->sync_state == "sync" || row->sync_state == "quorum";
    const auto* report = evidence.report(node);
    const bool sorts_otherwise =
        report != nullptr && report->trouble(model::kSortingTrouble) != nullptr;
    return std::tuple(sorts_otherwise, !flaw_of(evidence, node).empty(), !confirms,
                      row->lag_bytes.value_or(0) / kWalSegmentBytes, node.id);
  };
  const model::Node* best = nullptr;
  for (const model::Node& node : evidence.cluster.nodes) {
    if (evidence.primary == &node || !node.may_lead() || !evidence.streams(node)) continue;
    if (best == nullptr || rank(node) < rank(*best)) best = &node;
  }
  return best;
}

model::Proposal propose_switchover(const SwitchoverRequest& request) {
  const Evidence evidence = gather(request.cluster, request.reports);
  const model::Node* candidate = candidate_of(request, evidence);
  model::Proposal proposal{.command = "switchover", .cluster = request.cluster.name};
  if (evidence.primary != nullptr) proposal.from = evidence.primary->name;
  if (candidate != nullptr) proposal.to = candidate->name;
  if (candidate != nullptr && candidate == evidence.primary && request.agreed == nullptr)
    proposal.nothing_to_do = candidate->name + " is primary already";
  proposal.preconditions = {candidate_is_known(request, candidate),
                            every_node_answers(evidence),
                            one_primary(evidence),
                            others_stream(evidence),
                            no_node_is_fenced(evidence),
                            all_are_guarded(evidence),
                            leader_has_quorum(evidence),
                            manager_agrees(evidence),
                            not_paused(evidence),
                            no_failover_at_work(evidence)};
  if (request.agreed != nullptr)
    proposal.preconditions.push_back(is_as_agreed(proposal, *request.agreed));
  require_kind("node.may_lead", candidate, &model::Node::may_lead, proposal);
  if (candidate != nullptr && candidate->may_lead() && candidate != evidence.primary)
    proposal.preconditions.push_back(
        candidate_is_near(evidence, *candidate, request.limits.lag_bytes));
  if (!request.allow_other_sorting) require_same_sorting(evidence, candidate, proposal);
  // A primary with a flaw of its own may be the worse choice.
  if (const auto flaw = candidate == nullptr ? "" : flaw_of(evidence, *candidate);
      !flaw.empty() && evidence.primary != nullptr && flaw_of(evidence, *evidence.primary).empty())
    proposal.preconditions.push_back(
        holds_unless("candidate.sound", flaw, {.node = candidate->name}));
  return proposal;
}

}  // namespace pgmahout::decide
