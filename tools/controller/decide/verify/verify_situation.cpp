#include "controller/decide/verify/verify_situation.hpp"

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
Outcome judge_part(const Answered& answered, const model::Result<Part>& part,
                   const std::string& service, const Judge& judge) {
  return part ? judge(answered, *part) : unanswered(part.error(), service);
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

Outcome each_server_node(const Situation& situation,
                         const std::function<Outcome(const Answered&)>& judge) {
  return each_node(situation, [&](const Answered& answered) {
    return answered.node.has_server() ? judge(answered) : Outcome{};
  });
}

Outcome each_server(const Situation& situation, const ServerJudge& judge) {
  return each_server_node(situation, [&](const Answered& answered) {
    return judge_part(answered, answered.state.report.server, "PostgreSQL", judge);
  });
}

Outcome each_server_settings(const Situation& situation, const SettingsJudge& judge) {
  return each_server_node(situation, [&](const Answered& answered) {
    return judge_part(answered, answered.state.server_settings, "PostgreSQL", judge);
  });
}

Outcome each_pgpool(
    const Situation& situation,
    const std::function<Outcome(const Answered&, const model::PgpoolState&)>& judge) {
  return each_node(situation, [&](const Answered& answered) {
    return judge_part(answered, answered.state.pgpool, "Pgpool-II", judge);
  });
}

Outcome each_watchdog(
    const Situation& situation,
    const std::function<Outcome(const Answered&, const model::WatchdogState&)>& judge) {
  return each_node(situation, [&](const Answered& answered) {
    return judge_part(answered, answered.state.watchdog, "the watchdog", judge);
  });
}

std::vector<Answered> primaries(const Situation& situation) {
  std::vector<Answered> found;
  for (const Answered& answered : answered_nodes(situation))
    if (const auto& server = answered.state.report.server; server && !server->state.in_recovery)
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

Outcome on_primary(const Situation& situation, const ServerJudge& judge) {
  const std::vector<Answered> found = primaries(situation);
  if (found.size() != 1) return without_primary(situation);
  const Answered& primary = found.front();
  Outcome outcome;
  outcome.merge(primary.node.name, judge(primary, *primary.state.report.server));
  return outcome;
}

Outcome on_primary_settings(const Situation& situation, const SettingsJudge& judge) {
  return on_primary(situation, [&](const Answered& primary, const model::ServerReport& /*server*/) {
    return judge_part(primary, primary.state.server_settings, "PostgreSQL", judge);
  });
}

}  // namespace pgmahout::decide
