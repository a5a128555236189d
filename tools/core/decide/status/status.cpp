#include "decide/status/status.hpp"

#include <algorithm>

#include "decide/status/finding_list.hpp"
#include "decide/status/findings.hpp"
#include "decide/status/node_status.hpp"
#include "decide/status/readiness.hpp"
#include "decide/status/site_status.hpp"
#include "decide/status/slot_fates.hpp"
#include "model/entrance.hpp"
#include "model/stack.hpp"

namespace pgmahout::decide {

namespace {

std::string name_or_empty(const model::Node* node) { return node == nullptr ? "" : node->name; }

bool has_quorum_somewhere(const Evidence& evidence) {
  return std::ranges::any_of(evidence.reports.nodes, [](const auto& report) {
    return report && report->watchdog && report->watchdog->quorum;
  });
}

// All times have the same format, so they sort as text.
std::optional<model::ChangeNote> last_change(const Evidence& evidence) {
  std::optional<model::ChangeNote> last;
  for (const auto& report : evidence.reports.nodes)
    if (report && report->last_change && (!last || last->at < report->last_change->at))
      last = report->last_change;
  return last;
}

// The nodes know of different backups; the newest counts.
std::string last_backup(const Evidence& evidence) {
  const auto* last = newest_note(evidence, &model::BackupNote::ended);
  if (last == nullptr) return "";
  return last->ended.empty() ? "none yet" : last->kind + " of " + last->ended;
}

std::string last_test_restore(const Evidence& evidence) {
  const auto* last = newest_test_restore(evidence);
  if (last == nullptr) return "";
  if (!last->wrong.empty()) return "failed on " + last->at;
  return last->at + ", the data of " + last->moment + " was intact";
}

std::string second_repository(const Evidence& evidence) {
  if (evidence.cluster.second_repository.target.empty()) return "";
  const auto reports = of_second_repository(evidence.reports);
  const auto second = gather(evidence.cluster, reports);
  const auto test = last_test_restore(second);
  return last_backup(second) + (test.empty() ? "" : "; test restore " + test);
}

// With exporters alone, somebody else's Prometheus alerts.
std::vector<model::Finding> precautions_left(const model::Cluster& cluster) {
  Findings findings;
  const auto& backup = cluster.backup;
  if (!backup.may_stay_on_nodes && !backup.wanted())
    findings.add("backup.on_nodes", "", "pgmahout makes no backups");
  else if (!backup.may_stay_on_nodes && !backup.node.empty() &&
           cluster.second_repository.target.empty())
    findings.add("backup.on_nodes", "", "the backups lie only on " + backup.node);
  const auto& monitoring = cluster.monitoring;
  if (!monitoring.may_reach_nobody && !monitoring.wanted())
    findings.add("alerts.nobody", "", "there are no alerts, because pgmahout_monitoring is off");
  else if (!monitoring.may_reach_nobody && monitoring.has_prometheus() && !monitoring.has_receivers)
    findings.add("alerts.nobody", "", "alerts reach nobody");
  return std::move(findings).worst_first();
}

}  // namespace

model::ClusterStatus judge_status(const model::Cluster& cluster, const model::Reports& reports,
                                  const StatusLimits& limits) {
  const Evidence evidence = gather(cluster, reports);
  const auto vip_holders = evidence.nodes_where(&Evidence::holds_vip);
  model::ClusterStatus status{
      .cluster = cluster.name,
      .primary =
          name_or_empty(evidence.primary == nullptr ? evidence.full_primary() : evidence.primary),
      .leader = name_or_empty(evidence.leader),
      .vip = model::entrance_address(cluster),
      .vip_moves = model::entrance_moves(cluster),
      .vip_holder = vip_holders.empty() ? "" : vip_holders.front(),
      .quorum = has_quorum_somewhere(evidence),
      .findings = status_findings(evidence, limits),
      .last_change = last_change(evidence),
      .second_repository = second_repository(evidence),
      .last_test_restore = last_test_restore(evidence),
      .last_backup = last_backup(evidence),
      .manager = model::traits_of(cluster).manager,
      .arbiter = model::traits_of(cluster).arbiter};
  status.findings.append_range(precautions_left(cluster));
  status.readiness = judge_readiness(evidence, status.findings);
  status.site = site_status(evidence);
  status.slots = slot_fates(evidence);
  if (site_follows(evidence)) status.last_backup = status.second_repository = "";
  for (const model::Node& node : cluster.nodes) status.nodes.push_back(node_status(evidence, node));
  return status;
}

}  // namespace pgmahout::decide
