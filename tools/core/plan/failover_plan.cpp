#include "plan/failover_plan.hpp"

namespace pgmahout::plan {

namespace {

void for_standbys(const model::Observation& observation, int lost, StepKind kind, Weight weight,
                  Plan& plan) {
  for (const auto& node : observation.nodes)
    if (node.id != lost && node.is_confirmer()) plan.steps.push_back({kind, node.id, weight});
}

}  // namespace

std::string to_string(StepKind kind) {
  switch (kind) {
    case StepKind::fence:
      return "fence";
    case StepKind::freeze:
      return "freeze";
    case StepKind::unfreeze:
      return "unfreeze";
    case StepKind::release:
      return "release";
    case StepKind::catch_up:
      return "catch_up";
    case StepKind::slots:
      return "slots";
    case StepKind::synchronous:
      return "synchronous";
    case StepKind::promote:
      return "promote";
    case StepKind::repoint:
      return "repoint";
    case StepKind::settle:
      return "settle";
  }
  return "";
}

std::vector<std::vector<Step>> stages(const Plan& plan) {
  std::vector<std::vector<Step>> stages;
  for (const Step& step : plan.steps) {
    if (stages.empty() || stages.back().front().kind != step.kind) stages.emplace_back();
    stages.back().push_back(step);
  }
  return stages;
}

// Freezing is optional, because a standby that cannot be frozen is not counted afterwards. The
// fence step itself decides whether an unreachable node counts as fenced.
Plan secure(int lost, bool lost_answers, const model::Observation& observation) {
  Plan plan;
  if (lost_answers) plan.steps.push_back({StepKind::fence, lost, Weight::needed});
  for_standbys(observation, lost, StepKind::freeze, Weight::helpful, plan);
  if (!lost_answers) plan.steps.push_back({StepKind::fence, lost, Weight::needed});
  return plan;
}

Plan catch_up(int winner) { return {{{StepKind::catch_up, winner, Weight::needed}}}; }

// The witness finds the new primary by itself, and so does a standby that never leads.
Plan promote(int winner, int lost, const model::Observation& frozen) {
  Plan plan{{{StepKind::slots, winner, Weight::helpful},
             {StepKind::synchronous, winner, Weight::needed},
             {StepKind::promote, winner, Weight::needed}}};
  for (const auto& node : frozen.nodes)
    if (node.id != winner && node.id != lost && node.is_candidate())
      plan.steps.push_back({StepKind::repoint, node.id, Weight::helpful});
  plan.steps.push_back({StepKind::settle, winner, Weight::helpful});
  return plan;
}

Plan follow_other(int primary, int lost, const model::Observation& frozen) {
  Plan plan;
  for (const auto& node : frozen.nodes)
    if (node.id != primary && node.id != lost && node.is_candidate() && node.server->frozen)
      plan.steps.push_back({StepKind::repoint, node.id, Weight::helpful});
  return plan;
}

// Unfreeze first: the old primary's gate asks the standbys, and waits while they are frozen.
Plan give_up(int lost, bool let_back, const model::Observation& observation) {
  Plan plan;
  for_standbys(observation, lost, StepKind::unfreeze, Weight::helpful, plan);
  if (let_back) plan.steps.push_back({StepKind::release, lost, Weight::helpful});
  return plan;
}

}  // namespace pgmahout::plan
