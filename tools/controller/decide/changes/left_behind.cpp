#include "controller/decide/changes/left_behind.hpp"

#include "controller/decide/changes/preconditions.hpp"
#include "decide/status/slot_fates.hpp"

namespace pgmahout::decide {

const model::Node* node_with_catalogs(const Evidence& evidence) {
  if (evidence.primary != nullptr) return evidence.primary;
  for (const model::Node& node : evidence.cluster.backends())
    if (evidence.server(node) != nullptr) return &node;
  return nullptr;
}

void name_what_stays(const LeftBehindQuestion& question, model::Proposal& proposal) {
  const auto& evidence = question.evidence;
  const auto* node = node_with_catalogs(evidence);
  const auto* server = node == nullptr ? nullptr : evidence.server(*node);
  if (server == nullptr || !proposal.nothing_to_do.empty()) return;
  auto& lines = proposal.left_behind;
  if (!question.unlogged)
    lines.push_back("the rows of unlogged tables, if there are any: " +
                    question.unlogged.error().what);
  for (const auto& tables : question.unlogged.value_or(std::vector<std::string>{}))
    lines.push_back("the rows of the unlogged tables in " + tables);
  if (evidence.primary != nullptr && !lines.empty())
    proposal.preconditions.push_back(holds_unless(
        "unlogged.arrive", question.allow_unlogged_loss ? "" : listed(lines) + " would be lost"));
  if (!question.is_orderly && !server->unconfirmed.empty())
    lines.push_back("the last commits of " + listed(server->unconfirmed) +
                    ", which wait for no standby");
  if (evidence.primary == nullptr) {
    lines.emplace_back("the old primary's logical slots, if it has any");
    return;
  }
  const auto fates = slot_fates(evidence, evidence.cluster.find(proposal.to));
  if (fates.empty()) return;
  std::string lost;
  for (const auto& [slot, obstacle] : fates) {
    if (obstacle.empty()) continue;
    lines.push_back("the " + title_of(slot));
    lost += (lost.empty() ? "" : "; ") + lines.back() + " would be lost: " + obstacle;
  }
  proposal.preconditions.push_back(
      holds_unless("slots.arrive", question.allow_slot_loss ? "" : lost));
}

}  // namespace pgmahout::decide
