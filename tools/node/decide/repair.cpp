#include "node/decide/repair.hpp"

#include <algorithm>
#include <tuple>

#include "decide/present_primary.hpp"

namespace pgmahout::decide {

namespace {

// A WAL receiver reconnects every wal_retrieve_retry_interval, which is one second.
constexpr std::int64_t kReconnectGraceMs = 5000;

// Longer than a failover keeps standbys frozen.
constexpr std::int64_t kReplacementWaitMs = 10000;

// Leaves time to an administrator who has just started the server by hand.
constexpr std::int64_t kOutsideUnitMs = 10000;

bool several_lead(const RepairQuestion& question) {
  return std::ranges::count_if(question.seen.nodes, [&](const auto& node) {
           return is_present_primary(node, question.seen, question.replication);
         }) > 1;
}

RepairDecision because_of(const model::NodeState& primary, const RepairQuestion& question,
                          RepairAction action, const std::string& why) {
  return {action, why + "; " + primary.name + " is primary", primary.id,
          keeps_its_standbys(primary, question.seen, question.replication)};
}

bool is_rejoined_at_once(const model::NodeState& primary, const RepairQuestion& question) {
  return !question.replication.is_strict() || primary.server->elected ||
         keeps_its_standbys(primary, question.seen, question.replication);
}

// A promotion by hand has no proof that nothing is missing. So this node is not rewound to such a
// primary before every node has answered.
RepairDecision rejoin(const model::NodeState& primary, const RepairQuestion& question,
                      const std::string& why) {
  if (question.unheard.empty() || is_rejoined_at_once(primary, question))
    return because_of(primary, question, RepairAction::rejoin, why);
  return {RepairAction::nothing,
          why + "; " + primary.name + " was promoted by hand: waiting for " + question.unheard +
              ", which may have acknowledged commits that the primary lacks",
          primary.id};
}

RepairDecision decide_running(const model::ServerState& self, const model::NodeState& primary,
                              const RepairQuestion& question) {
  if (self.system_identifier != primary.server->system_identifier)
    return {RepairAction::nothing, primary.name + " is a server of another cluster", primary.id};
  if (!self.in_recovery)
    return because_of(primary, question, RepairAction::fence,
                      "it accepts writes that nobody else will have");
  if (self.promoting) return {RepairAction::nothing, "it is promoting itself", primary.id};
  if (self.receiving && self.sender == primary.name)
    return {RepairAction::follow, "it streams from " + primary.name, primary.id};
  if (self.in_turn && self.frozen)
    return {RepairAction::nothing, "it has stopped WAL receipt: a failover is at work", primary.id};
  if (question.not_streaming_ms < kReconnectGraceMs)
    return {RepairAction::nothing, "it may find " + primary.name + " by itself", primary.id};
  return rejoin(primary, question, "it does not stream");
}

// A primary that was put back to a snapshot from its time as a standby starts as one. Its standbys
// go on following it, and no failover has a lost node to replace.
bool is_followed_in_vain(const model::NodeState& self, model::Observation seen) {
  std::erase_if(seen.nodes, [](const model::NodeState& node) { return !node.confirms; });
  if (!self.confirms) return false;
  const auto is_idle = [](const model::NodeState& node) {
    return node.is_standby() && !node.server->promoting && !node.server->in_turn;
  };
  if (!std::ranges::all_of(seen.nodes, is_idle)) return false;
  const auto rank = [](const model::NodeState& node) {
    return std::tuple(node.server->timeline, node.server->position().lsn, node.id);
  };
  // Two nodes may follow each other. The one with less WAL gives way.
  const auto followers = std::ranges::count_if(seen.nodes, [&](const model::NodeState& node) {
    return node.server->follows == self.name && (seen.nodes.size() > 2 || rank(node) > rank(self));
  });
  return 2 * followers >= std::ssize(seen.nodes);
}

// A primary that is started outside systemd comes up in recovery, because the guard keeps a
// standby.signal in its directory. Only its own guard can notice that. A move to Kubernetes starts
// a held primary so on purpose.
RepairDecision decide_leaderless(const model::NodeState& self, const RepairQuestion& question) {
  const bool follows_no_node = self.server && self.server->frozen && !self.server->promoting;
  if (follows_no_node && question.led && !question.held &&
      question.leaderless_ms >= kReplacementWaitMs)
    return {RepairAction::restart,
            "it was primary, runs in recovery and follows nobody, and no node is primary", -1};
  if (question.leaderless_ms >= kReplacementWaitMs && is_followed_in_vain(self, question.seen))
    return {RepairAction::fence, "the other nodes follow it, but it is a standby itself", -1};
  // While this node accepts writes, the rightful primary's gate stays shut.
  if (self.accepts_writes() && lacks_what_was_confirmed(self, question.seen, question.replication))
    return {RepairAction::fence,
            "it was promoted by hand, and lacks what standbys have acknowledged: their primary is "
            "waited for",
            -1};
  // If no other server is left, its data may be all that a person has.
  if (self.accepts_writes() && !self.may_lead &&
      std::ranges::any_of(question.seen.nodes, &model::NodeState::is_candidate))
    return {RepairAction::fence, "it was promoted by hand, and its tags say that it never leads",
            -1};
  // This node acknowledges commits alone, and its successor is only out of sight.
  if (self.accepts_writes() && is_left_behind(self, question.seen, question.replication))
    return {RepairAction::fence, "it was left behind: another node is on a newer timeline", -1};
  return {RepairAction::nothing, "no node is primary", -1};
}

RepairDecision decide_place(const RepairQuestion& question) {
  const auto& seen = question.seen;
  const auto self = std::ranges::find(seen.nodes, question.self, &model::NodeState::id);
  if (self == seen.nodes.end()) return {RepairAction::nothing, "it is not part of the cluster", -1};
  const auto* primary = present_primary(seen, question.replication);
  if (primary == nullptr) return decide_leaderless(*self, question);
  if (several_lead(question))
    return {RepairAction::nothing,
            "two nodes are primary on one timeline: nobody can tell which "
            "is right",
            -1};
  if (primary->id == question.self)
    return {RepairAction::lead, "it is the present primary", primary->id};
  if (self->is_on_its_way_to(*primary))
    return {RepairAction::follow, "it follows " + primary->name + " with its delay", primary->id};
  if (self->is_held_back())
    return {RepairAction::nothing, "its replay is paused, perhaps for a rescue", primary->id};
  if (self->server) return decide_running(*self->server, *primary, question);
  if (question.held)
    return {RepairAction::nothing, "it is held down by hand: pgmahout unfence lets it go",
            primary->id};
  if (question.fenced) return rejoin(*primary, question, "it is fenced");
  return {RepairAction::nothing, "its server does not run", primary->id};
}

}  // namespace

// A server outside its systemd unit gets no clean shutdown with the machine, and makes a start of
// the unit fail.
RepairDecision decide_repair(const RepairQuestion& question) {
  auto decision = decide_place(question);
  const bool has_role =
      decision.action == RepairAction::lead || decision.action == RepairAction::follow;
  if (!has_role || question.outside_ms < kOutsideUnitMs) return decision;
  return {RepairAction::restart, "it was started outside its systemd unit", decision.primary};
}

}  // namespace pgmahout::decide
