#include "controller/decide/changes/move_proposal.hpp"

#include "controller/decide/changes/preconditions.hpp"
#include "model/logical_slots.hpp"

namespace pgmahout::decide {

namespace {

bool has_traces_of_move(const Evidence& evidence, const model::Node& node) {
  const auto* report = evidence.report(node);
  if (report == nullptr) return false;
  return (report->pause && report->pause->owner == model::kByMove) ||
         (report->fence && report->fence->reason == model::kMoving);
}

bool is_held_down(const Evidence& evidence, const model::Node& node) {
  const auto* report = evidence.report(node);
  return report != nullptr && report->fence && report->fence->held && !report->postmaster;
}

model::Precondition one_replica_follows(const model::Node& primary,
                                        const model::Result<model::MoveSource>& source) {
  const RuleNames names{.node = primary.name};
  if (!source || source->replicas == 1) return holds_if("move.replica", source, names);
  return holds_unless("move.replica",
                      source->replicas == 0 ? "none does, or it is far behind" : "several do",
                      names);
}

}  // namespace

model::Precondition no_slot_stays(const Evidence& evidence, bool allow_slot_loss) {
  std::vector<std::string> names;
  for (const auto& slot : evidence.server(*evidence.primary)->slots)
    if ((slot.logical || model::is_slot_of_other_program(evidence.cluster, slot.name)) &&
        !allow_slot_loss)
      names.push_back(slot.name);
  return holds_unless("move.slots", names.empty() ? "" : listed(names) + " would stay behind");
}

const model::Node* stopped_by_move(const Evidence& evidence) {
  for (const auto& node : evidence.cluster.nodes)
    if (evidence.is_fenced(node) &&
        evidence.report(node)->fence->operation == model::kMoveOperation)
      return &node;
  return nullptr;
}

std::string how_to_promote(const std::string& end) {
  return "the replica has all WAL, and the nodes stay down. Promote it in the manifests' "
         "directory, which cannot be undone: sh promote.sh " +
         end;
}

model::Proposal propose_move(const Evidence& evidence,
                             const model::Result<model::MoveSource>& source, bool allow_slot_loss) {
  model::Proposal proposal{.command = "move", .cluster = evidence.cluster.name};
  proposal.preconditions = {every_node_answers(evidence)};
  proposal.steps = {"pause automatic failover",
                    "stop the primary: clients cannot write from here on", "fence all nodes",
                    "wait until the replica has stored all WAL", "print the step that promotes it"};
  if (const auto* stopped = stopped_by_move(evidence)) {
    proposal.from = stopped->name;
    const std::string& reason = evidence.report(*stopped)->fence->reason;
    if (reason.starts_with(model::kMovedAt) &&
        evidence.nodes_where(is_held_down).size() == evidence.cluster.nodes.size())
      proposal.nothing_to_do = how_to_promote(reason.substr(model::kMovedAt.size()));
    return proposal;
  }
  proposal.preconditions.insert(
      proposal.preconditions.end(),
      {one_primary(evidence), no_node_is_fenced(evidence), no_failover_at_work(evidence)});
  if (evidence.primary == nullptr) return proposal;
  proposal.from = evidence.primary->name;
  proposal.preconditions.push_back(one_replica_follows(*evidence.primary, source));
  proposal.preconditions.push_back(no_slot_stays(evidence, allow_slot_loss));
  return proposal;
}

model::Proposal propose_undoing_move(const Evidence& evidence, bool replica_is_gone) {
  model::Proposal proposal{.command = "move", .cluster = evidence.cluster.name};
  proposal.preconditions = {every_node_answers(evidence)};
  const auto* stopped = stopped_by_move(evidence);
  if (stopped == nullptr && proposal.allowed() && evidence.nodes_where(has_traces_of_move).empty())
    proposal.nothing_to_do = "no move has begun";
  // Only the stopped primary can ask the replica. Without it a failover would promote a standby.
  if (stopped == nullptr && proposal.nothing_to_do.empty() && !replica_is_gone)
    proposal.preconditions.push_back(one_primary(evidence));
  if (stopped != nullptr) {
    proposal.to = stopped->name;
    proposal.steps = {replica_is_gone ? "rely on you that the replica will never accept writes"
                                      : "see that the replica still follows " + stopped->name,
                      "start the primary again: " + stopped->name};
  }
  proposal.steps.insert(proposal.steps.end(),
                        {"start the other nodes", "resume automatic failover"});
  return proposal;
}

}  // namespace pgmahout::decide
