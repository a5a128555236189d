#include "controller/decide/verify/rule.hpp"

#include <utility>

namespace pgmahout::decide {

namespace {

using model::Verdict;

// A service that could not be asked is skipped, because another check reports the fault. A timeout
// is "no answer".
Outcome unanswered(const model::Error& error, const std::string& service) {
  Outcome outcome;
  const bool silent = error.kind == model::ErrorKind::no_answer;
  outcome.add(silent ? Verdict::no_answer : Verdict::skipped, service + " could not be asked");
  return outcome;
}

template <typename Part, typename Judge>
Outcome each_part(const Situation& situation, model::Result<Part> model::NodeInspection::*part,
                  const std::string& service, const Judge& judge) {
  return each_node(situation, [&](const Answered& answered) {
    const model::Result<Part>& state = answered.state.*part;
    return state ? judge(answered, *state) : unanswered(state.error(), service);
  });
}

}  // namespace

std::vector<Answered> answered_nodes(const Situation& situation) {
  std::vector<Answered> answered;
  for (const model::Node& node : situation.cluster.nodes) {
    const auto state = situation.inspection.nodes.find(node.name);
    if (state == situation.inspection.nodes.end() || !state->second) continue;
    answered.push_back({node, *state->second, situation.expectation.nodes.at(node.name)});
  }
  return answered;
}

Outcome each_node(const Situation& situation,
                  const std::function<Outcome(const Answered&)>& judge) {
  Outcome all;
  for (const Answered& answered : answered_nodes(situation))
    all.merge(answered.node.name, judge(answered));
  for (const model::Node& node : situation.cluster.nodes) {
    const auto state = situation.inspection.nodes.find(node.name);
    if (state == situation.inspection.nodes.end() || !state->second)
      all.add(Verdict::no_answer, node.name + ": no answer");
  }
  return all;
}

Outcome each_postgresql(
    const Situation& situation,
    const std::function<Outcome(const Answered&, const model::PostgresqlState&)>& judge) {
  return each_part(situation, &model::NodeInspection::postgresql, "PostgreSQL", judge);
}

Outcome each_pgpool(
    const Situation& situation,
    const std::function<Outcome(const Answered&, const model::PgpoolState&)>& judge) {
  return each_part(situation, &model::NodeInspection::pgpool, "Pgpool-II", judge);
}

Outcome each_watchdog(
    const Situation& situation,
    const std::function<Outcome(const Answered&, const model::WatchdogState&)>& judge) {
  return each_part(situation, &model::NodeInspection::watchdog, "the watchdog", judge);
}

std::vector<Answered> primaries(const Situation& situation) {
  std::vector<Answered> found;
  for (const Answered& answered : answered_nodes(situation))
    if (answered.state.postgresql && !answered.state.postgresql->in_recovery)
      found.push_back(answered);
  return found;
}

std::set<std::string> leader_hosts(const Situation& situation) {
  std::set<std::string> hosts;
  for (const Answered& answered : answered_nodes(situation))
    if (answered.state.watchdog) hosts.insert(answered.state.watchdog->leader_host);
  return hosts;
}

Outcome without_primary(const Situation& situation) {
  const auto count = primaries(situation).size();
  const bool all_answered = answered_nodes(situation).size() == situation.cluster.nodes.size();
  Outcome outcome;
  outcome.add(count == 0 && !all_answered ? Verdict::no_answer : Verdict::skipped,
              std::to_string(count) + " primaries are known, one is needed to judge this");
  return outcome;
}

Outcome on_primary(
    const Situation& situation,
    const std::function<Outcome(const Answered&, const model::PostgresqlState&)>& judge) {
  const std::vector<Answered> found = primaries(situation);
  if (found.size() != 1) return without_primary(situation);
  const Answered& primary = found.front();
  Outcome outcome;
  outcome.merge(primary.node.name, judge(primary, *primary.state.postgresql));
  return outcome;
}

}  // namespace pgmahout::decide
