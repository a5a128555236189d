#include "node/decide/isolation.hpp"

#include <algorithm>
#include <optional>

namespace pgmahout::decide {

namespace {

// A primary whose clients commit writes WAL. They get this long to show it.
constexpr std::int64_t kWalStandstillMs = 20000;

std::optional<model::Timeline> timeline_as_primary(const model::NodeState& node) {
  if (node.accepts_writes()) return node.server->timeline;
  if (node.stopped) return node.stopped->timeline;
  return std::nullopt;
}

}  // namespace

bool standbys_suffice(const Contact& contact, const model::Replication& replication) {
  const bool proof_needed = replication.durability == model::Durability::required;
  const int safe = proof_needed ? replication.confirmations : contact.other_nodes;
  return contact.standbys_heard >= safe || contact.other_nodes == 0;
}

bool may_be_replaced(const Contact& contact, const model::Replication& replication) {
  return !contact.quorum && !standbys_suffice(contact, replication);
}

bool successor_needs_quorum(const model::Observation& seen, const model::Replication& replication) {
  const auto standbys = std::ranges::count_if(seen.nodes, &model::NodeState::is_confirmer);
  const auto confirmers = std::ranges::count_if(seen.nodes, &model::NodeState::confirms);
  return !standbys_suffice({.standbys_heard = static_cast<int>(standbys) - 1,
                            .other_nodes = static_cast<int>(confirmers) - 1},
                           replication);
}

std::string failover_against(const std::string& primary, const model::Observation& seen) {
  const auto self = std::ranges::find(seen.nodes, primary, &model::NodeState::name);
  const auto timeline = self == seen.nodes.end() ? std::nullopt : timeline_as_primary(*self);
  // The failover that promoted this primary holds standbys too, but on an older timeline.
  const auto is_its_standby = [&](const model::ServerState& standby) {
    return standby.followed == primary || standby.timeline == timeline;
  };
  for (const auto& node : seen.nodes)
    if (node.is_standby() && node.server->frozen && node.server->in_turn &&
        is_its_standby(*node.server))
      return "a failover has stopped WAL receipt on its standby " + node.name;
  return "";
}

VitalDecision decide_vital(const VitalSigns& signs, const GuardLimits& patience) {
  if (!signs.was_primary) return {};
  if (signs.isolated_ms > (signs.found ? patience.isolation_ms : patience.to_be_found_ms))
    return {VitalAction::fence,
            "cut off: for " + std::to_string(signs.isolated_ms) +
                " ms neither the watchdog's quorum nor enough standbys were heard"};
  const bool may_commit = signs.may_serve && signs.wal_still_ms < kWalStandstillMs;
  if (signs.silent_ms > patience.silence_ms && !may_commit)
    return {VitalAction::end, "it has not answered for " + std::to_string(signs.silent_ms) +
                                  " ms, though its postmaster lives"};
  return {};
}

}  // namespace pgmahout::decide
