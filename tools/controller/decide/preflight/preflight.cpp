#include "controller/decide/preflight/preflight.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <vector>

#include "decide/refuse.hpp"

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
  return std::ranges::contains(probe.addresses, address, &model::MachineAddress::address);
}

std::span<const PreflightRule> preflight_rules() {
  static const std::vector<PreflightRule> kAll =
      all_rows({controller_checks(), machine_checks(), network_checks(), package_checks(),
                proxmox_checks()});
  return kAll;
}

model::Verification judge_preflight(const PreflightSituation& situation) {
  auto verification = run_checks(preflight_rules(), situation);
  if (!situation.cluster.proxmox.wanted())
    std::erase_if(verification.checks,
                  [](const auto& check) { return check.id.starts_with("proxmox."); });
  return verification;
}

model::Result<void> machines_are_fit(const PreflightSituation& situation) {
  constexpr auto kOfTheRole = std::to_array<std::string_view>(
      {"node.system", "node.identity", "node.address", "node.memory", "node.space", "node.ports",
       "time.agree", "network.vip"});
  std::vector<std::string> evidence;
  std::vector<std::string_view> remedies;
  for (const PreflightRule& rule : preflight_rules()) {
    if (!std::ranges::contains(kOfTheRole, rule.id)) continue;
    const Outcome outcome = rule.judge(situation);
    if (outcome.verdict != model::Verdict::fail) continue;
    evidence.append_range(outcome.evidence);
    remedies.push_back(rule.remedy);
  }
  if (evidence.empty()) return {};
  return refuse(fmt::format("{}", fmt::join(evidence, "; ")),
                fmt::format("{}", fmt::join(remedies, "; ")));
}

}  // namespace pgmahout::decide
