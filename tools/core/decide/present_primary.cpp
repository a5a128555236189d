#include "decide/present_primary.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

#include "decide/refuse.hpp"

namespace pgmahout::decide {

namespace {

using model::NodeState;

bool left_behind_by(const NodeState& node, const NodeState& other) {
  return other.server && other.server->timeline > node.server->timeline &&
         lineage_of(other.server->position(), other.server->history, node.server->history) ==
             model::Lineage::unknown;
}

// Two promotions took the same timeline number. One of them may have been made by hand.
bool rivals(const NodeState& one, const NodeState& other) {
  return one.id != other.id && other.accepts_writes() &&
         one.server->timeline == other.server->timeline;
}

// Whether the test holds for as many standbys as confirm a commit.
template <typename Test>
bool enough_standbys(const model::Observation& observation, const model::Replication& replication,
                     const Test& test) {
  const auto count = std::ranges::count_if(observation.nodes, [&](const NodeState& node) {
    return node.is_confirmer() && test(*node.server);
  });
  return replication.is_strict() && count >= replication.confirmations;
}

std::string silent_nodes_with_reasons(const model::Observation& observation) {
  std::vector<std::string> silent;
  for (const auto& node : observation.nodes)
    if (node.silence && node.may_lead)
      silent.push_back(node.name + " (" + node.silence->what + ")");
  return fmt::format("{}", fmt::join(silent, ", "));
}

}  // namespace

const NodeState* survivor_in(const model::Observation& observation) {
  for (const auto& node : observation.nodes)
    if (node.accepts_writes() && node.server->is_survivor &&
        std::ranges::none_of(observation.nodes, [&](const NodeState& other) {
          return other.server && other.server->timeline > node.server->timeline;
        }))
      return &node;
  return nullptr;
}

bool keeps_its_standbys(const NodeState& primary, const model::Observation& observation,
                        const model::Replication& replication) {
  return primary.accepts_writes() &&
         enough_standbys(observation, replication, [&](const model::ServerState& standby) {
           return !standby.promoting && standby.timeline <= primary.server->timeline &&
                  standby.follows == primary.name;
         });
}

bool was_confirmed_last(const NodeState& node, const model::Observation& observation,
                        const model::Replication& replication) {
  return node.server &&
         enough_standbys(observation, replication, [&](const model::ServerState& standby) {
           return standby.timeline <= node.server->timeline && standby.confirmed_to() == node.name;
         });
}

bool lacks_what_was_confirmed(const NodeState& node, const model::Observation& observation,
                              const model::Replication& replication) {
  // A failover that went on without the witness has given its WAL up on a person's word.
  if (node.accepts_writes() && node.server->elected &&
      std::ranges::any_of(observation.nodes, &NodeState::is_witness))
    return false;
  return node.server &&
         enough_standbys(observation, replication, [&](const model::ServerState& standby) {
           return !standby.confirmed_to().empty() && standby.confirmed_to() != node.name &&
                  lineage_of(standby.position(), standby.history, node.server->history) ==
                      model::Lineage::diverged;
         });
}

bool is_left_behind(const NodeState& node, const model::Observation& observation,
                    const model::Replication& replication) {
  if (!node.server || replication.is_strict()) return false;
  return std::ranges::any_of(observation.nodes, [&](const NodeState& other) {
    return other.id != node.id && left_behind_by(node, other);
  });
}

bool is_present_primary(const NodeState& node, const model::Observation& observation,
                        const model::Replication& replication) {
  if (const auto* survivor = survivor_in(observation)) return survivor->id == node.id;
  if (!node.accepts_writes() || !node.may_lead) return false;
  const auto keeps = [&](const NodeState& primary) {
    return keeps_its_standbys(primary, observation, replication);
  };
  if (lacks_what_was_confirmed(node, observation, replication) && !keeps(node)) return false;
  return std::ranges::none_of(observation.nodes, [&](const NodeState& other) {
    if (left_behind_by(node, other)) return !keeps(node) || keeps(other);
    const bool replaced = other.accepts_writes() && left_behind_by(other, node);
    return (replaced || rivals(node, other)) && keeps(other) && !keeps(node);
  });
}

const NodeState* present_primary(const model::Observation& observation,
                                 const model::Replication& replication, int lost_id) {
  for (const auto& node : observation.nodes)
    if (node.id != lost_id && is_present_primary(node, observation, replication)) return &node;
  return nullptr;
}

model::Result<std::string> sole_primary(const model::Observation& observation,
                                        const model::Replication& replication,
                                        const std::string& wanted) {
  std::vector<std::string> writers;
  for (const auto& node : observation.nodes)
    if (node.accepts_writes()) writers.push_back(node.name);
  const auto silent = silent_nodes_with_reasons(observation);
  if (writers.size() > 1)
    return refuse(fmt::format("several nodes accept writes: {}", fmt::join(writers, ", ")),
                  "each has data of its own; see pgmahout status, and fence the wrong one first");
  if (writers.empty())
    return refuse(
        "no node is primary" + (silent.empty() ? "" : "; these did not answer: " + silent),
        "start the primary, or bring the unreachable nodes back");
  const auto& name = writers.front();
  if (wanted.empty() && present_primary(observation, replication) == nullptr)
    return refuse(name + " accepts writes, but other nodes have WAL that it lacks",
                  "see pgmahout diagnose --all; to copy from it all the same: --from " + name);
  if (!wanted.empty() && name != wanted)
    return refuse(wanted + " is not the primary: " + name + " is",
                  "leave --from out, or name " + name);
  if (wanted.empty() && !silent.empty())
    return refuse("a node that does not answer may be primary too: " + silent,
                  "bring it back, or name the node to copy from: --from " + name);
  return name;
}

// After a crash right after the promotion, the new timeline may have no checkpoint yet. So the
// control file may lag behind the record, but never be ahead of it.
bool was_primary(const model::PrimaryRecord& record, const model::ControlData& control,
                 bool is_fresh_copy) {
  return !is_fresh_copy && record.system_identifier == control.system_identifier &&
         control.timeline() <= record.timeline;
}

model::Observation observation_of(const std::vector<ServerSketch>& servers) {
  model::Observation observation;
  for (const ServerSketch& sketch : servers) {
    model::ServerState server;
    server.in_recovery = sketch.in_recovery;
    server.timeline = server.history.timeline = sketch.timeline;
    server.follows = sketch.follows;
    const auto id = static_cast<int>(observation.nodes.size());
    observation.nodes.push_back({.name = sketch.name, .id = id, .server = std::move(server)});
  }
  return observation;
}

}  // namespace pgmahout::decide
