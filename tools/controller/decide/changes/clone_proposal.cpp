#include "controller/decide/changes/clone_proposal.hpp"

#include <algorithm>

#include "controller/decide/changes/preconditions.hpp"
#include "decide/present_primary.hpp"

namespace pgmahout::decide {

namespace {

bool does_nothing(const CloneForecast& forecast) {
  return forecast.decision && forecast.decision->action == CloneAction::nothing;
}

std::string step_of(const CloneForecast& forecast, const std::string& source) {
  switch (forecast.decision->action) {
    case CloneAction::nothing:
      break;
    case CloneAction::start:
      return "start PostgreSQL, which is a complete standby: " + forecast.node;
    case CloneAction::copy:
      return "copy the data of " + source + ", replacing the existing data: " + forecast.node;
    case CloneAction::stop_and_copy:
      return "stop PostgreSQL, copy the data of " + source +
             ", replacing the existing data: " + forecast.node;
  }
  return "leave it alone, " + forecast.decision->reason + ": " + forecast.node;
}

}  // namespace

void excuse_replaced(const std::vector<std::string>& names, const model::Replication& replication,
                     model::Observation& seen) {
  const auto* primary = present_primary(seen, replication);
  if (primary == nullptr || !keeps_its_standbys(*primary, seen, replication)) return;
  for (auto& node : seen.nodes)
    if (std::ranges::contains(names, node.name)) node.silence.reset();
}

model::Proposal propose_clone(const model::Cluster& cluster,
                              const model::Result<std::string>& primary,
                              const std::vector<CloneForecast>& forecasts, bool from_backups) {
  model::Proposal proposal{.command = "clone", .cluster = cluster.name};
  proposal.preconditions = {holds_if("clone.source", primary)};
  if (!primary) return proposal;
  for (const auto& forecast : forecasts)
    require_kind("node.has_server", cluster.find(forecast.node), &model::Node::has_server,
                 proposal);
  if (!proposal.allowed()) return proposal;
  for (const auto& forecast : forecasts)
    proposal.preconditions.push_back(
        holds_if("clone.possible", forecast.decision, {.node = forecast.node, .other = *primary}));
  if (!proposal.allowed()) return proposal;
  for (const auto& forecast : forecasts)
    proposal.steps.push_back(step_of(forecast, from_backups ? "the last backup" : *primary));
  if (std::ranges::all_of(forecasts, does_nothing))
    for (const auto& forecast : forecasts)
      proposal.nothing_to_do += (proposal.nothing_to_do.empty() ? "" : "; ") + forecast.node +
                                ": " + forecast.decision->reason;
  return proposal;
}

}  // namespace pgmahout::decide
