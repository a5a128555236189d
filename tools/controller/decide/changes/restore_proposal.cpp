#include "controller/decide/changes/restore_proposal.hpp"

#include <algorithm>

#include "controller/decide/changes/preconditions.hpp"
#include "decide/backup/backup_node.hpp"

namespace pgmahout::decide {

namespace {

constexpr const char* kGiveUp = "give up what was written since";

const model::Node* choose(const Evidence& evidence, const std::string& named) {
  if (!named.empty()) return evidence.cluster.find(named);
  if (const auto* begun = node_with_pending_restore(evidence.cluster, evidence.reports))
    return begun;
  // The restored node becomes the primary.
  auto seen = evidence.seen;
  for (auto& node : seen.nodes)
    if (!node.may_lead) node.server.reset();
  const auto pair = choose_for_backup(seen, evidence.cluster.replication);
  return pair ? evidence.cluster.find(pair->maker) : &evidence.cluster.last_successor();
}

model::Precondition has_backups(const Evidence& evidence) {
  return holds_unless("restore.repository",
                      evidence.cluster.backup.wanted() ? "" : "pgmahout_backup_target is not set");
}

model::Precondition no_other_restore(const Evidence& evidence, const model::Node* node) {
  const auto* other = node_with_pending_restore(evidence.cluster, evidence.reports);
  return holds_unless("restore.none_pending",
                      other == nullptr || other == node ? "" : other->name + " has started one");
}

// An unreachable standby can wait: it rejoins when it is back. But if there is no primary, the
// unreachable host may have been the primary and have commits that no other node has.
model::Precondition enough_answer(const Evidence& evidence) {
  const auto silent = evidence.nodes_where(&Evidence::is_silent);
  const bool most = 2 * silent.size() < evidence.cluster.nodes.size();
  const bool enough = silent.empty() || (most && evidence.primary != nullptr);
  return holds_unless("restore.nodes_answer",
                      enough ? "" : listed(silent, "does not answer", "do not answer"));
}

// Such a primary stops itself unless the watchdog has a quorum, which it lacks for some seconds
// after the leader's host is lost.
bool leaves_primary_short(const Evidence& evidence, const model::Node& node) {
  if (evidence.primary == nullptr || !evidence.streams(node)) return false;
  const auto& nodes = evidence.cluster.nodes;
  const auto others = std::ranges::count_if(nodes, [&](const model::Node& each) {
    return &each != &node && evidence.server(each) != nullptr && evidence.streams(each);
  });
  return 2 * (others + 1) <= std::ssize(nodes);
}

std::vector<std::string> steps_of(const Evidence& evidence, const model::Node& node,
                                  const std::string& moment) {
  const bool serves_on = evidence.primary != nullptr && evidence.primary != &node;
  std::vector<std::string> others;
  for (const model::Node& other : evidence.cluster.nodes)
    if (&other != &node && evidence.report(other) != nullptr) others.push_back(other.name);
  std::vector<std::string> steps{"stop " + node.name + ", and bring its data back to " + moment +
                                 (serves_on
                                      ? "; " + evidence.primary->name + " keeps serving meanwhile"
                                      : "; no node serves")};
  if (serves_on && !commits_go_on_without(evidence, node).holds)
    steps.push_back("commits wait from then on: too few other standbys acknowledge them");
  steps.emplace_back("show the last restored commit, and ask again");
  if (!others.empty()) steps.push_back("stop " + listed(others) + ", and promote " + node.name);
  steps.emplace_back(kGiveUp);
  if (const auto silent = evidence.nodes_where(&Evidence::is_silent); !silent.empty())
    steps.push_back("leave " + listed(silent) +
                    " out: a node that does not answer becomes a standby when it is back");
  return steps;
}

}  // namespace

RestoreStage remaining_stage(const model::Cluster& cluster, const model::Reports& reports,
                             const std::string& moment) {
  const auto* node = node_with_pending_restore(cluster, reports);
  if (node == nullptr) return RestoreStage::prepare;
  const Evidence evidence = gather(cluster, reports);
  const auto& data = *evidence.report(*node)->going_back;
  if (data.ready && evidence.primary == node) return RestoreStage::tidy_up;
  // While a primary runs, the data is restored again: "the latest time" has moved on.
  const bool goes_on = data.ready && data.moment == moment && evidence.primary == nullptr;
  return goes_on ? RestoreStage::lead : RestoreStage::prepare;
}

model::Proposal propose_restore(const model::Cluster& cluster, const model::Reports& reports,
                                const std::string& moment, const std::string& named) {
  const Evidence evidence = gather(cluster, reports);
  const model::Node* node = choose(evidence, named);
  model::Proposal proposal{.command = "restore",
                           .cluster = cluster.name,
                           .from = evidence.primary == nullptr ? "" : evidence.primary->name,
                           .to = node == nullptr ? named : node->name};
  proposal.preconditions = {has_backups(evidence), node_answers(evidence, proposal.to, node),
                            enough_answer(evidence), no_other_restore(evidence, node)};
  require_kind("node.may_lead", node, &model::Node::may_lead, proposal);
  if (node != nullptr && leaves_primary_short(evidence, *node))
    proposal.preconditions.push_back(leader_has_quorum(evidence));
  if (remaining_stage(cluster, reports, moment) == RestoreStage::tidy_up)
    proposal.steps = {
        "end the restore that was cut off: " + proposal.to + " leads with the data of " +
        evidence.report(*node_with_pending_restore(cluster, reports))->going_back->moment};
  else if (node != nullptr)
    proposal.steps = steps_of(evidence, *node, moment);
  return proposal;
}

model::Precondition nothing_else_to_undo(const model::Cluster& cluster,
                                         const model::Reports& reports, const std::string& moment) {
  const auto* node = node_with_pending_restore(cluster, reports);
  const std::string pending = node == nullptr ? moment : reports.at(node->id)->going_back->moment;
  return holds_unless("restore.undo_last",
                      pending == moment ? "" : "the restore to " + pending + " has not finished");
}

void judge_present_data(const PresentData& present, model::Proposal& proposal) {
  const bool is_copy = proposal.command == "copy";
  const bool is_at_risk = is_copy ? !present.is_copy : !present.no_undo.empty();
  const bool may_go = !is_at_risk || present.is_empty || present.may_be_lost;
  if (is_copy)
    proposal.preconditions.push_back(holds_unless(
        "copy.spares_data",
        may_go ? "" : "the cluster " + proposal.cluster + " is not known to be empty or a copy"));
  else
    proposal.preconditions.push_back(
        holds_unless("restore.undoable",
                     may_go ? "" : present.no_undo + ", so this restore could not be undone", {},
                     proposal.from.empty()
                         ? "repair that; or give up what the backups lack with --allow-data-loss"
                         : ""));
  const auto step = std::ranges::find(proposal.steps, kGiveUp);
  if (step == proposal.steps.end()) return;
  if (is_copy) *step = "give up the present data of " + proposal.cluster;
  if (present.is_empty && !present.no_undo.empty())
    *step = "give up the present cluster, which has no tables";
  else if (!present.no_undo.empty())
    *step += " FOR GOOD: " + present.no_undo;
  else if (!is_copy)
    *step += std::string("; it stays in the backups") +
             (present.may_be_lost ? ", unless they fail to take its last WAL" : "");
}

model::Proposal propose_restore_cancel(const model::Cluster& cluster,
                                       const model::Reports& reports) {
  const Evidence evidence = gather(cluster, reports);
  const model::Node* node = node_with_pending_restore(cluster, reports);
  model::Proposal proposal{.command = "restore", .cluster = cluster.name};
  if (node == nullptr) {
    proposal.nothing_to_do = "no node that answers has started a restore";
    return proposal;
  }
  proposal.to = node->name;
  std::string objection;
  if (evidence.primary == nullptr) objection = "no node is primary";
  if (evidence.primary == node) objection = node->name + " is primary already";
  proposal.preconditions = {holds_unless("restore.other_primary", objection)};
  if (evidence.primary != nullptr)
    proposal.steps = {"throw the data of " + node->name + " away, which are of " +
                      reports.at(node->id)->going_back->moment + ", and copy those of " +
                      evidence.primary->name};
  return proposal;
}

}  // namespace pgmahout::decide
