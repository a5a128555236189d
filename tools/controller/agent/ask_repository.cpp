#include "controller/agent/ask_repository.hpp"

#include "observe/backup_json.hpp"

namespace pgmahout::agent {

SavedWal save_last_wal(const Reach& reach, const model::Cluster& cluster,
                       const model::Reports& reports, const ports::Deadline& deadline) {
  SavedWal saved;
  std::vector<decide::NodeWal> nodes;
  std::string unheard;
  for (const auto& node : cluster.servers()) {
    const auto& report = reports.at(node.id);
    if (!report) continue;
    const auto told = call(reach, node, {{"operation", "wal-end"}}, deadline);
    const auto end = told ? observe::wal_end_from_json(*told) : std::unexpected(told.error());
    if (!end && end.error().kind == model::ErrorKind::no_answer) unheard = node.name;
    // An interrupted restore has saved this node's WAL, and has replaced it.
    if (const auto& pending = report->going_back) {
      if (const auto of = model::parse_system_identifier(pending->of))
        nodes.push_back({.node = node.name, .end = {*of, {{pending->left}, {}}}});
    } else if (end) {
      nodes.push_back({.node = node.name, .end = *end, .is_fenced = report->fence.has_value()});
    }
  }
  for (const auto& each : decide::worth_saving(nodes)) {
    const auto& node = *cluster.find(each.node);
    const auto done = reports.at(node.id)->going_back
                          ? model::Result<nlohmann::json>()
                          : call(reach, node, {{"operation", "save-wal"}}, deadline);
    if (!done && saved.failure.empty())
      saved.failure = node.name + " cannot save its WAL: " + done.error().what;
    if (!saved.newest) saved.newest = each;
  }
  if (!saved.newest) saved.failure = "no node can tell where its WAL ends";
  // That node may have the newest.
  if (!unheard.empty()) return {.failure = unheard + " has not told where its WAL ends"};
  return saved;
}

model::Result<std::vector<model::StoredCluster>> ask_clusters(const Reach& reach,
                                                              const model::Cluster& cluster,
                                                              nlohmann::json request,
                                                              const ports::Deadline& deadline) {
  request["operation"] = "clusters";
  model::Result<nlohmann::json> answer;
  for (const auto& node : cluster.servers()) {
    answer = call(reach, node, request, deadline);
    if (answer) break;
  }
  if (!answer) return std::unexpected(answer.error());
  return observe::clusters_from_json(answer->value("clusters", nlohmann::json()));
}

}  // namespace pgmahout::agent
