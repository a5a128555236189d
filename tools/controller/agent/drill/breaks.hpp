#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "controller/agent/drill/drill_context.hpp"
#include "controller/model/change.hpp"
#include "model/drill_record.hpp"
#include "model/stack.hpp"

namespace pgmahout::agent {

/// One drill scenario: the fault, how the cluster recovers, and the minimum time that takes.
struct BreakRow {
  model::DrillScenario scenario;
  std::string_view what;   ///< "kill every process of PostgreSQL, as a crash would"
  std::string_view heals;  ///< "its guard starts it again"
  ports::Duration settle;  ///< health checks start only this long after the fault
  model::OnlyFor only;
};

/// All scenarios, each once for a stack. This table is the only place to add one.
[[nodiscard]] std::span<const BreakRow> break_table();

[[nodiscard]] const BreakRow& break_row(const model::Cluster& cluster,
                                        model::DrillScenario scenario);

/// The steps of a drill, one sentence each.
[[nodiscard]] std::vector<std::string> drill_steps(const model::Cluster& cluster,
                                                   model::DrillScenario scenario, int rounds,
                                                   ports::Duration hold);

/// The nftables rules that block all traffic of a machine except loopback and our SSH connection.
/// `ssh_connection` is $SSH_CONNECTION on that machine. Kind failed: it cannot be parsed.
[[nodiscard]] model::Result<std::string> partition_rules(std::string_view ssh_connection);

/// The fault to inject, and its target.
struct Break {
  model::DrillScenario scenario = model::DrillScenario::crash;
  const model::Node* node = nullptr;    ///< the target
  const model::Node* leader = nullptr;  ///< the node of the cluster manager's leader
  model::Proposal proposal;             ///< the drill's; `to` is the switchover target
  ports::Duration hold{30000};          ///< how long a partition lasts
};

/// Checks that the fault can be injected, and removes an earlier drill's leftovers. Breaks nothing.
[[nodiscard]] model::Result<void> prepare(const DrillContext& context, const Break& plan);

/// Injects the fault, calling `at_the_break` just before. A missing answer from a machine that is
/// being rebooted is not an error.
[[nodiscard]] model::Result<void> inject_fault(const DrillContext& context, const Break& plan,
                                               const std::function<void()>& at_the_break);

/// Whether the fault is still in place; empty if the machine does not answer.
[[nodiscard]] std::optional<bool> is_set_up(const DrillContext& context, const Break& plan);

/// Removes the fault, even after a stop request. Succeeds if there is nothing to remove.
[[nodiscard]] model::Result<void> clear_up(const DrillContext& context, const Break& plan);

}  // namespace pgmahout::agent
