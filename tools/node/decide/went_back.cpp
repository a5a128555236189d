#include "node/decide/went_back.hpp"

namespace pgmahout::decide {

namespace {

// How far that node has the WAL of the history's own timeline.
model::Lsn reach_on(const model::NodeState& node, const model::SystemIdentifier& cluster,
                    const model::TimelineHistory& history) {
  if (node.stopped)
    return node.stopped->system_identifier == cluster &&
                   node.stopped->timeline == history.timeline && node.stopped->standby_signal &&
                   !node.stopped->fenced && !node.stopped->follows.empty()
               ? node.stopped->end
               : model::Lsn{};
  if (!node.server || node.server->system_identifier != cluster) return {};
  if (node.is_standby() && node.server->history == history) return node.server->position().lsn;
  const auto fork = fork_of(history, node.server->history);
  const auto& ancestors = node.server->history.ancestors;
  const bool descends =
      fork && fork->timeline == history.timeline && ancestors.size() > history.ancestors.size();
  return descends ? fork->lsn : model::Lsn{};
}

}  // namespace

// Less may be the beginning of a record that was never finished.
bool falls_short(model::Lsn end, model::Lsn other) {
  constexpr std::uint64_t kShortestCommit = 34;
  return other.bytes >= end.bytes + kShortestCommit;
}

std::string went_back(const model::SystemIdentifier& cluster, const model::TimelineHistory& history,
                      model::Lsn end, const model::Observation& others) {
  for (const auto& node : others.nodes)
    if (const auto reach = reach_on(node, cluster, history); falls_short(end, reach))
      return "it went back in time: its WAL ends at " + to_string(end) + ", and " + node.name +
             " has it up to " + to_string(reach);
  return "";
}

}  // namespace pgmahout::decide
