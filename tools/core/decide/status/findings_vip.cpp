#include <algorithm>

#include "decide/status/findings.hpp"
#include "model/stack.hpp"

namespace pgmahout::decide {

void find_in_vip(const Evidence& evidence, Findings& findings) {
  if (std::ranges::none_of(evidence.reports.nodes,
                           [](const auto& report) { return report.has_value(); }))
    return;
  const auto stack = model::traits_of(evidence.cluster);
  std::vector<std::string> holders;
  for (const model::Node& node : evidence.cluster.nodes)
    if (const auto* report = evidence.report(node); report != nullptr && report->holds_vip)
      holders.push_back(node.name);
  const std::string& vip = evidence.cluster.vip;
  if (holders.empty())
    findings.push_back(
        {.id = "vip.nowhere",
         .severity = model::Severity::critical,
         .what = "no node that answers has the virtual IP " + vip,
         .next = "the leading " + stack.manager + " takes it when a quorum is there"});
  if (holders.size() > 1)
    findings.push_back({.id = "vip.twice",
                        .severity = model::Severity::critical,
                        .what = listed(holders) + " have the virtual IP " + vip,
                        .next = "the guards drop it in a moment where nobody leads"});
  if (holders.size() == 1 && evidence.leader != nullptr && holders.front() != evidence.leader->name)
    findings.push_back({.id = "vip.elsewhere",
                        .severity = model::Severity::warning,
                        .node = holders.front(),
                        .what = "it has the virtual IP, and " + evidence.leader->name + " leads",
                        .next = "if this stays: systemctl restart " + stack.vip_service + " on " +
                                holders.front()});
}

}  // namespace pgmahout::decide
