#pragma once

#include <functional>
#include <span>
#include <string>

#include "controller/decide/outcome.hpp"
#include "controller/decide/preflight/limits.hpp"
#include "controller/model/machine_facts.hpp"
#include "model/cluster.hpp"

namespace pgmahout::decide {

/// The input of every rule.
struct PreflightSituation {
  const model::Cluster& cluster;
  const model::Preflight& seen;
  PreflightLimits limits;
};

using PreflightRule = Check<PreflightSituation>;

// The rows of each subject, in the order of the report.
[[nodiscard]] std::span<const PreflightRule> controller_checks();
[[nodiscard]] std::span<const PreflightRule> machine_checks();
[[nodiscard]] std::span<const PreflightRule> network_checks();
[[nodiscard]] std::span<const PreflightRule> package_checks();
[[nodiscard]] std::span<const PreflightRule> proxmox_checks();

/// Checks every machine that answered and prefixes the evidence with the node's name. Other
/// machines are skipped, because the rule node.reach reports them.
[[nodiscard]] Outcome each_machine(
    const PreflightSituation& situation,
    const std::function<Outcome(const model::Node&, const model::MachineProbe&)>& judge);

[[nodiscard]] bool has_address(const model::MachineProbe& probe, const std::string& address);

}  // namespace pgmahout::decide
