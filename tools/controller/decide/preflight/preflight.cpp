#include "controller/decide/preflight/preflight.hpp"

#include <algorithm>
#include <vector>

namespace pgmahout::decide {

Outcome each_machine(
    const PreflightSituation& situation,
    const std::function<Outcome(const model::Node&, const model::MachineProbe&)>& judge) {
  Outcome all;
  for (const model::Node& node : situation.cluster.nodes) {
    const auto found = situation.seen.nodes.find(node.name);
    if (found == situation.seen.nodes.end() || !found->second) {
      all.add(model::Verdict::skipped, node.name + ": not asked");
      continue;
    }
    all.merge(node.name, judge(node, *found->second));
  }
  return all;
}

bool has_address(const model::MachineProbe& probe, const std::string& address) {
  return std::ranges::find(probe.addresses, address, &model::MachineAddress::address) !=
         probe.addresses.end();
}

std::span<const PreflightRule> preflight_rules() {
  static const std::vector<PreflightRule> kAll =
      all_rows({controller_checks(), machine_checks(), network_checks(), package_checks()});
  return kAll;
}

model::Verification judge_preflight(const PreflightSituation& situation) {
  return run_checks(preflight_rules(), situation);
}

}  // namespace pgmahout::decide
