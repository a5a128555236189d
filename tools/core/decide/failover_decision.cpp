#include "decide/failover_decision.hpp"

#include <algorithm>
#include <ranges>

#include "decide/present_primary.hpp"
#include "decide/refuse.hpp"

namespace pgmahout::decide {

namespace {

FailoverDecision nothing(std::string reason) {
  return {.action = FailoverAction::nothing, .reason = std::move(reason)};
}

// A running WAL receiver proves nothing: it gives up only after wal_receiver_timeout.
bool hears(const model::NodeState& standby, const model::NodeState& primary,
           std::int64_t fresh_ms) {
  return standby.is_standby() && standby.server->receiving &&
         standby.server->sender == primary.name &&
         standby.server->heard_ms_ago.value_or(fresh_ms) < fresh_ms;
}

// %P is also -1 when Pgpool-II never knew the primary, so only another node's id means something.
// If that node is a standby, Pgpool-II has missed a change of primary.
bool knows_another_primary(const PgpoolCall& call, const model::Observation& observation) {
  if (call.old_primary_id < 0 || call.old_primary_id == call.node_id) return false;
  const auto known =
      std::ranges::find(observation.nodes, call.old_primary_id, &model::NodeState::id);
  return known == observation.nodes.end() || !known->is_standby();
}

// Why a living primary must not be stopped, or empty. Roles and their settings reach the standbys,
// so an error that one of them has too would be the successor's.
std::string reason_to_leave_running(const model::NodeState& lost,
                                    const model::Observation& observation,
                                    const model::Replication& replication) {
  const auto& nodes = observation.nodes;
  constexpr std::string_view kStartingOrStopping = "57P03";
  const bool has_no_candidate = std::ranges::none_of(nodes, &model::NodeState::is_candidate);
  if (lost.accepts_writes() && has_no_candidate)
    return lost.name + " accepts writes, and no standby answers";
  if (lost.silence && lost.silence->sqlstate == kStartingOrStopping && has_no_candidate)
    return lost.name + " is starting or stopping, and no standby answers";
  if (!lost.rejects) return "";
  if (std::ranges::count_if(nodes, &model::NodeState::rejects) == 1 &&
      !too_few_standbys(observation, lost.id, replication))
    return "";
  return lost.name + " is alive, and a successor might have its error too: " + lost.silence->what;
}

// A standby that is promoted takes the timeline after its own. If that is the primary's, nothing
// tells their WAL apart afterwards. A server promoted by hand is undone in another way.
bool is_ahead_of_all_standbys(const model::NodeState& primary,
                              const model::Observation& observation) {
  if (!primary.accepts_writes() || !primary.server->elected) return false;
  auto standbys = observation.nodes | std::views::filter(&model::NodeState::is_candidate);
  return !standbys.empty() && std::ranges::all_of(standbys, [&](const model::NodeState& standby) {
    return standby.server->timeline < primary.server->timeline;
  });
}

}  // namespace

// Any silent node may be the primary. Pgpool-II may report a standby without knowing the primary.
std::optional<HeardElsewhere> heard_elsewhere(const model::Observation& observation,
                                              std::int64_t fresh_ms) {
  for (const auto& silent : observation.nodes) {
    if (silent.server) continue;
    for (const auto& standby : observation.nodes)
      if (hears(standby, silent, fresh_ms)) return HeardElsewhere{&silent, &standby};
  }
  return std::nullopt;
}

const model::NodeState* silent_and_followed(const model::Observation& observation) {
  const model::NodeState* followed = nullptr;
  model::Timeline newest;
  for (const auto& node : observation.nodes) {
    if (!node.server || node.server->timeline <= newest) continue;
    const auto found =
        std::ranges::find(observation.nodes, node.server->follows, &model::NodeState::name);
    if (found == observation.nodes.end() || found->server) continue;
    followed = &*found;
    newest = node.server->timeline;
  }
  return followed;
}

const model::NodeState* being_promoted(const model::Observation& observation, int lost_id) {
  const auto found = std::ranges::find_if(observation.nodes, [&](const model::NodeState& node) {
    return node.id != lost_id && node.is_standby() && node.server->promoting;
  });
  return found == observation.nodes.end() ? nullptr : &*found;
}

const model::NodeState* writer_beside(const model::Observation& observation, int lost_id) {
  const auto found = std::ranges::find_if(observation.nodes, [&](const model::NodeState& node) {
    return node.id != lost_id && node.accepts_writes() &&
           std::ranges::none_of(observation.nodes, [&](const model::NodeState& standby) {
             return standby.id != lost_id && standby.is_standby() &&
                    standby.server->timeline > node.server->timeline;
           });
  });
  return found == observation.nodes.end() ? nullptr : &*found;
}

std::string too_few_hosts(const model::Replication& replication, std::size_t silent_hosts,
                          std::size_t nodes) {
  if (replication.durability == model::Durability::required || 2 * silent_hosts <= nodes) return "";
  return std::to_string(silent_hosts) + " of " + std::to_string(nodes) +
         " hosts are unreachable from here, or cannot stop their WAL receipt: this may be the "
         "smaller part of a network that is cut";
}

bool too_few_standbys(const model::Observation& seen, int lost_id,
                      const model::Replication& replication) {
  const auto answered = std::ranges::count_if(seen.nodes, [&](const model::NodeState& node) {
    return node.id != lost_id && node.is_confirmer();
  });
  return too_few_standbys(static_cast<int>(answered), seen.confirmers_beside(lost_id), replication);
}

bool too_few_standbys(int answered, int others, const model::Replication& replication) {
  if (answered == 0) return true;
  return replication.durability == model::Durability::required &&
         answered + replication.confirmations <= others;
}

std::string committed_alone(const model::Observation& seen) {
  for (const auto& node : seen.nodes)
    if (node.is_confirmer() && node.server->knows_of_alone)
      return "the old primary may have committed without a standby, as " + node.name +
             " has recorded";
  return "";
}

bool is_powerless(int frozen, int others, const model::Replication& replication) {
  return replication.is_strict() && replication.standbys_lost == model::StandbysLost::block &&
         others - frozen < replication.confirmations;
}

bool is_followed_alone(const model::Observation& observation, int id) {
  const auto follow = [&](bool that_node) {
    return std::ranges::any_of(observation.nodes, [&](const model::NodeState& each) {
      return each.confirms && each.server && !each.server->follows.empty() &&
             (each.server->follows == observation.at(id).name) == that_node;
    });
  };
  return follow(true) && !follow(false);
}

FailoverDecision decide_failover(const PgpoolCall& call, const model::Observation& observation,
                                 const model::Replication& replication, std::int64_t fresh_ms) {
  const auto lost = std::ranges::find(observation.nodes, call.node_id, &model::NodeState::id);
  if (lost == observation.nodes.end())
    return nothing("Pgpool-II speaks of a node that the cluster does not have");
  if (const auto* primary = present_primary(observation, replication, lost->id))
    return {.action = FailoverAction::nothing,
            .reason = primary->name + " is primary already",
            .present_primary = primary->id};
  if (lost->is_standby()) return nothing(lost->name + " is a standby: no promotion for it");
  if (call.new_main_id < 0 && lost->accepts_writes())
    return nothing("Pgpool-II calls all nodes down, but " + lost->name + " accepts writes");
  if (knows_another_primary(call, observation) &&
      !is_present_primary(*lost, observation, replication))
    return nothing(lost->name + " was not the primary, and the primary was not reported lost");
  const auto* followed = silent_and_followed(observation);
  if (followed != nullptr && followed->id != lost->id && !lost->server)
    return nothing(lost->name + " was not the primary: " + followed->name +
                   ", which does not answer either, was followed last");
  if (const auto* next = being_promoted(observation, lost->id))
    return {.action = FailoverAction::wait,
            .reason = next->name + " has been told to promote itself already"};
  if (const auto* writer = writer_beside(observation, lost->id); writer && lost->accepts_writes())
    return {.action = FailoverAction::wait,
            .reason = writer->name + " was promoted by hand and accepts writes still"};
  if (is_ahead_of_all_standbys(*lost, observation))
    return {.action = FailoverAction::wait,
            .reason = lost->name + " accepts writes, and no standby has reached its timeline yet"};
  if (auto reason = reason_to_leave_running(*lost, observation, replication); !reason.empty())
    return {.action = FailoverAction::wait, .reason = std::move(reason)};
  if (const auto heard = heard_elsewhere(observation, fresh_ms))
    return {.action = FailoverAction::wait,
            .reason = heard->standby->name + " still hears " + heard->silent->name +
                      ", which does not answer here"};
  return {.action = FailoverAction::replace,
          .reason = lost->name + " is lost and no node is primary",
          .old_primary_answers = lost->accepts_writes()};
}

bool is_part_of_failover(const model::ServerState& server) {
  return server.in_turn || server.promoting || server.frozen;
}

model::Result<void> may_step_down(const std::string& from, const model::Observation& seen,
                                  const model::Replication& replication) {
  const auto* primary = present_primary(seen, replication);
  if (primary == nullptr || primary->name != from)
    return refuse(from + " is not primary any more, " +
                      (primary == nullptr ? "and the cluster has no primary right now"
                                          : primary->name + " is"),
                  "see pgmahout status, and repeat the switchover if you still need it");
  const auto part = std::ranges::find_if(seen.nodes, [](const model::NodeState& node) {
    return node.confirms && node.server && is_part_of_failover(*node.server);
  });
  if (part == seen.nodes.end()) return {};
  return refuse("a failover is in progress: " + part->name + " is involved",
                "wait until it is over, half a minute at most");
}

}  // namespace pgmahout::decide
