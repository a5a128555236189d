#include <algorithm>

#include "decide/status/findings.hpp"
#include "model/layout.hpp"

namespace pgmahout::decide {

void find_in_patroni(const Evidence& evidence, Findings& findings) {
  std::vector<std::string> without_quorum;
  for (const model::Node& node : evidence.cluster.nodes) {
    const auto* report = evidence.report(node);
    if (report == nullptr) continue;
    const bool has_quorum = report->watchdog && report->watchdog->quorum;
    if (!has_quorum) without_quorum.push_back(node.name);
    // Without etcd it cannot list the members, and on a fenced node it is stopped.
    if (has_quorum && !report->fence && !report->beliefs &&
        report->beliefs.error() != model::not_asked())
      findings.push_back({.id = "patroni.silent",
                          .node = node.name,
                          .what = "its Patroni does not answer: " + report->beliefs.error().what,
                          .next = "systemctl status pgmahout-patroni there"});
    const auto etcd =
        std::ranges::find(report->units, model::kEtcdService, &model::UnitState::name);
    if (etcd != report->units.end() && etcd->active != "active")
      findings.push_back({.id = "etcd.stopped",
                          .node = node.name,
                          .what = "its etcd does not run",
                          .next = "systemctl status pgmahout-etcd there"});
  }
  if (without_quorum.empty()) return;
  findings.push_back(
      {.id = "etcd.no_quorum",
       .severity = model::Severity::critical,
       .what = "no quorum of etcd answers " + listed(without_quorum) +
               ": no failover happens, and the primary writes only while every Patroni answers it",
       .next = "start pgmahout-etcd on more nodes, or mend the network between them"});
}

}  // namespace pgmahout::decide
