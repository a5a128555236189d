#pragma once

#include <functional>
#include <string_view>

#include "decide/outcome.hpp"
#include "decide/preflight/limits.hpp"
#include "model/cluster.hpp"
#include "model/preflight.hpp"

// The check functions, one file per subject. preflight.cpp has the table of rules.
namespace pgmahout::decide {

/// The input of every rule.
struct PreflightSituation {
  const model::Cluster& cluster;
  const model::Preflight& seen;
  PreflightLimits limits;
};

/// A named check. `title` states what holds when it passes; `remedy` says what to do when it fails.
struct PreflightRule {
  std::string_view id;
  std::string_view title;
  std::string_view remedy;
  Outcome (*judge)(const PreflightSituation&);
};

/// Checks every machine that answered and prefixes the evidence with the node's name. Other
/// machines are skipped, because the rule node.reach reports them.
[[nodiscard]] Outcome each_machine(
    const PreflightSituation& situation,
    const std::function<Outcome(const model::Node&, const model::MachineProbe&)>& judge);

// controller.cpp
Outcome judge_ansible(const PreflightSituation& situation);
Outcome judge_collections(const PreflightSituation& situation);

// access.cpp
Outcome judge_reach(const PreflightSituation& situation);
Outcome judge_sudo(const PreflightSituation& situation);
Outcome judge_python(const PreflightSituation& situation);

// machine.cpp
Outcome judge_system(const PreflightSituation& situation);
Outcome judge_identity(const PreflightSituation& situation);
Outcome judge_host_name(const PreflightSituation& situation);
Outcome judge_memory(const PreflightSituation& situation);
Outcome judge_space(const PreflightSituation& situation);
Outcome judge_clocks(const PreflightSituation& situation);
Outcome judge_time_service(const PreflightSituation& situation);
Outcome judge_remove_ipc(const PreflightSituation& situation);

// network.cpp
Outcome judge_address(const PreflightSituation& situation);
Outcome judge_peers(const PreflightSituation& situation);
Outcome judge_vip(const PreflightSituation& situation);
Outcome judge_ports(const PreflightSituation& situation);

// data.cpp
Outcome judge_data(const PreflightSituation& situation);
Outcome judge_obstacles(const PreflightSituation& situation);

// packages.cpp
Outcome judge_package_manager(const PreflightSituation& situation);
Outcome judge_package_source(const PreflightSituation& situation);
Outcome judge_known_holes_of_packages(const PreflightSituation& situation);
Outcome judge_upgrades(const PreflightSituation& situation);

}  // namespace pgmahout::decide
