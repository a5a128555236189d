#pragma once

#include <functional>
#include <string>
#include <vector>

#include "controller/decide/changes/precondition_rules.hpp"
#include "controller/model/change.hpp"
#include "decide/status/evidence.hpp"
#include "model/error.hpp"

// What must hold before a planned change. A precondition that fails says what was seen instead.
namespace pgmahout::decide {

/// The rule's result: it holds if there is no `objection`. `next` replaces the usual next step.
[[nodiscard]] model::Precondition holds_unless(PreconditionId rule, std::string objection,
                                               const RuleNames& names = {},
                                               const std::string& next = "");

/// The rule holds if `answer` has a value. Otherwise its error is the evidence.
template <typename T>
[[nodiscard]] model::Precondition holds_if(PreconditionId rule, const model::Result<T>& answer,
                                           const RuleNames& names = {}) {
  if (answer) return holds_unless(rule, "", names);
  const auto& error = answer.error();
  return holds_unless(rule, error.what.empty() ? "it failed without a reason" : error.what, names,
                      error.hint);
}

/// The named node exists (`node` is not null) and answers.
[[nodiscard]] model::Precondition node_answers(const Evidence& evidence, const std::string& name,
                                               const model::Node* node);
/// Adds the failed rule if the node exists and is not of that kind. Plain clusters never show it.
void require_kind(PreconditionId rule, const model::Node* node,
                  bool (model::Node::*is_of_kind)() const, model::Proposal& proposal);
/// Adds the failed rule if that standby may sort text differently from the primary.
void require_same_sorting(const Evidence& evidence, const model::Node* node,
                          model::Proposal& proposal);
/// Enough other standbys stream to confirm commits without this node.
[[nodiscard]] model::Precondition commits_go_on_without(const Evidence& evidence,
                                                        const model::Node& node);
[[nodiscard]] model::Precondition every_node_answers(const Evidence& evidence);
[[nodiscard]] model::Precondition one_primary(const Evidence& evidence);
/// Every node but the primary is in its place, unless `is_excused` is given and true for it.
[[nodiscard]] model::Precondition others_stream(
    const Evidence& evidence, const std::function<bool(const model::Node&)>& is_excused = {});
[[nodiscard]] model::Precondition candidate_exists(const model::Node* candidate);
/// As much as a switchover allows a standby to be behind.
inline constexpr std::int64_t kNearBytes = std::int64_t{16} << 20U;
[[nodiscard]] model::Precondition candidate_is_near(const Evidence& evidence,
                                                    const model::Node& candidate,
                                                    std::int64_t lag_bytes = kNearBytes);
[[nodiscard]] model::Precondition no_node_is_fenced(const Evidence& evidence);
[[nodiscard]] model::Precondition all_are_guarded(const Evidence& evidence);
[[nodiscard]] model::Precondition leader_has_quorum(const Evidence& evidence);
[[nodiscard]] model::Precondition manager_agrees(const Evidence& evidence);
[[nodiscard]] model::Precondition not_paused(const Evidence& evidence);
[[nodiscard]] model::Precondition no_failover_at_work(const Evidence& evidence);
/// The node can stop and start PostgreSQL on every node over SSH, as a failover or a switchover
/// from there must.
[[nodiscard]] model::Precondition controls_all_nodes(
    const model::Node& node, const model::Result<std::vector<model::Link>>& links);

}  // namespace pgmahout::decide
