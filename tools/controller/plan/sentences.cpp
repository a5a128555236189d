#include "controller/plan/sentences.hpp"

#include "model/stack.hpp"
#include "plan/failover_plan.hpp"

namespace pgmahout::plan {

namespace {

std::string action_of(StepKind kind) {
  switch (kind) {
    case StepKind::fence:
      return "stop, and keep down until it is a standby: ";
    case StepKind::freeze:
      return "stop receiving WAL: ";
    case StepKind::unfreeze:
      return "resume receiving WAL: ";
    case StepKind::release:
      return "may start again: ";
    case StepKind::catch_up:
      return "replay the witness's WAL: ";
    case StepKind::slots:
      return "make slots for the others: ";
    case StepKind::synchronous:
      return "set the synchronous standbys: ";
    case StepKind::promote:
      return "promote: ";
    case StepKind::repoint:
      return "follow the new primary: ";
    case StepKind::settle:
      return "make a checkpoint: ";
  }
  return "";
}

std::string name_of_node(const model::Cluster& cluster, int id) {
  const bool known = id >= 0 && static_cast<std::size_t>(id) < cluster.nodes.size();
  return known ? cluster.nodes[static_cast<std::size_t>(id)].name : "node " + std::to_string(id);
}

}  // namespace

std::vector<std::string> sentences(const Plan& plan, const model::Cluster& cluster) {
  std::vector<std::string> lines;
  for (const auto& stage : stages(plan)) {
    std::string sentence = action_of(stage.front().kind);
    for (const Step& step : stage)
      sentence += (&step == &stage.front() ? "" : ", ") + name_of_node(cluster, step.node);
    lines.push_back(sentence);
  }
  return lines;
}

std::vector<std::string> switchover_steps(const model::Cluster& cluster,
                                          const model::Observation& seen, const model::Node& from,
                                          const model::Node& to) {
  const auto stack = model::traits_of(cluster);
  if (stack.runs_server)
    return {stack.manager + " stops the server and gives up the leader key: " + from.name,
            "take the key, pass the promotion gate and promote: " + to.name,
            "start as a standby: " + from.name};
  auto plan = secure(from.id, true, seen);
  const auto promotion = promote(to.id, from.id, seen);
  plan.steps.append_range(promotion.steps);
  auto steps = sentences(plan, cluster);
  steps.push_back("start as a standby and attach to " + stack.manager + ": " + from.name);
  return steps;
}

std::vector<std::string> failover_steps(const model::Cluster& cluster,
                                        const model::Observation& seen, const model::Node& lost,
                                        const std::string& preferred) {
  const auto stack = model::traits_of(cluster);
  auto steps = stack.runs_server ? std::vector{stack.manager + " gives the leader key to a standby"}
                                 : sentences(secure(lost.id, false, seen), cluster);
  steps.push_back(
      "compare the WAL that the standbys have received, and promote " +
      (preferred.empty() ? "the most advanced one" : preferred + ", unless another has more"));
  return steps;
}

}  // namespace pgmahout::plan
