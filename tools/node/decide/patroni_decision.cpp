#include "node/decide/patroni_decision.hpp"

#include <algorithm>

#include "decide/failover_decision.hpp"
#include "node/decide/election.hpp"

namespace pgmahout::decide {

namespace {

// Cuts off the WAL that a replaced primary, or one promoted by hand, has written.
model::ServerState on_line(const std::optional<Line>& line, model::ServerState server) {
  if (!line) return server;
  auto& own = server.history.ancestors;
  auto [left, right] = std::ranges::mismatch(own, line->history.ancestors);
  auto end = server.position();
  if (right != line->history.ancestors.end())
    end.lsn = std::min(end.lsn, right->at);
  else if (left != own.end() && left->from == line->history.timeline && line->opened_at &&
           left->at >= *line->opened_at)
    ++left;
  if (left != own.end()) end = {left->from, std::min(end.lsn, left->at)};
  own.erase(left, own.end());
  server.timeline = server.history.timeline = end.timeline;
  server.receive = server.replay = end.lsn;
  return server;
}

// WAL that only an older timeline has was never acknowledged, or an earlier gate gave it up.
bool has_more_wal(const PromotionQuestion& question, const model::ServerState& other,
                  const model::ServerState& self) {
  // This holds also where the line is out of date.
  if (other.history == self.history) return other.position().lsn > self.position().lsn;
  const auto theirs = on_line(question.line, other);
  const auto ours = on_line(question.line, self);
  auto end = theirs.position().lsn;
  if (const auto fork = fork_of(theirs.history, ours.history);
      fork && theirs.timeline < ours.timeline)
    end = std::min(end, fork->lsn);
  else if (lineage_of(theirs.position(), theirs.history, ours.history) != model::Lineage::ancestor)
    return true;
  return end > ours.position().lsn;
}

const model::ServerState* earlier_state(const PromotionQuestion& question, int id) {
  if (question.before.nodes.empty()) return nullptr;
  const auto& server = question.before.at(id).server;
  return server ? &*server : nullptr;
}

// A standby that has restarted knows the end of its WAL only when its replay stands still.
bool knows_its_end(const PromotionQuestion& question, const model::NodeState& node) {
  const auto* earlier = earlier_state(question, node.id);
  return node.server->receive >= node.server->replay ||
         (earlier != nullptr && earlier->position() == node.server->position() &&
          !node.server->hides_its_end);
}

bool vouches(const PromotionQuestion& question, const model::NodeState& node,
             const model::NodeState& self) {
  if (!std::ranges::contains(question.voters->names, node.name)) return false;
  if (node.id == self.id) return true;
  return node.is_standby() && node.server->system_identifier == self.server->system_identifier &&
         has_left_for(*node.server, self.name) && knows_its_end(question, node) &&
         !has_more_wal(question, *node.server, *self.server);
}

// By the other's earlier position: the answers of one round are not of one moment.
bool stays_ahead(const PromotionQuestion& question, const model::NodeState& node,
                 const model::NodeState& self) {
  const auto* earlier = earlier_state(question, node.id);
  return node.id != self.id && node.is_candidate() && earlier != nullptr &&
         earlier->system_identifier == self.server->system_identifier &&
         knows_its_end(question, self) && has_more_wal(question, *earlier, *self.server);
}

PromotionDecision unproven(Promotion action, std::string reason) {
  return {action, {model::Loss::unknown, std::move(reason)}};
}

// While it waits the other standbys follow it, and so one of them gets all its WAL.
PromotionDecision leave_to_another(const PromotionQuestion& question,
                                   const model::NodeState& self) {
  for (const auto& node : question.seen.nodes)
    if (node.is_candidate() && !node.server->sorts_otherwise &&
        node.server->system_identifier == self.server->system_identifier &&
        !has_more_wal(question, *self.server, *node.server))
      return {Promotion::give_way,
              {model::Loss::unknown, self.name + " may sort text differently"},
              node.name};
  return unproven(Promotion::wait, needs_consent(self.name));
}

}  // namespace

bool lease_ends_early(const LeaseQuestion& question) {
  if (question.paused || question.host_answers || question.renewed) return false;
  return std::ranges::none_of(question.seen.nodes, [&](const model::NodeState& node) {
    return node.streams_from(question.leader) &&
           node.server->heard_ms_ago.value_or(0) < question.hearing_ms;
  });
}

// A receiver that is still connecting names no sender, and may be on its way to the old primary.
bool has_left_for(const model::ServerState& standby, const std::string& successor) {
  return (standby.frozen || standby.follows == successor) &&
         (!standby.heard_ms_ago || standby.sender == successor);
}

std::string sounder_candidate(const model::Observation& seen, int self) {
  const auto& own = seen.at(self).server;
  if (!own) return "";
  const auto is_better = [&](const model::ServerState& other) {
    return other.is_sound() && !other.sorts_otherwise &&
           (!own->is_sound() || other.backlog() + model::kNotableBacklog <= own->backlog());
  };
  for (const auto& node : seen.nodes)
    if (node.is_candidate() && is_better(*node.server) && node.server->history == own->history &&
        node.server->position().lsn >= own->position().lsn)
      return node.name;
  return "";
}

PromotionDecision decide_promotion(const PromotionQuestion& question) {
  const auto& nodes = question.seen.nodes;
  const auto& self = nodes.at(static_cast<std::size_t>(question.self));
  if (!self.server) return unproven(Promotion::wait, "its own server does not answer");
  for (const auto& node : nodes)
    if (node.id != self.id && node.server && (node.accepts_writes() || node.server->promoting))
      return unproven(question.waited ? Promotion::give_way : Promotion::wait,
                      node.name + " accepts writes");
  if (self.server->sorts_otherwise && !question.is_wish) return leave_to_another(question, self);
  // A receiver could take another timeline after this look, and the stored line would miss it.
  const bool stands_still = has_left_for(*self.server, self.name);
  std::string proof = "replication is asynchronous";
  if (question.voters) {
    const auto vouching = std::ranges::count_if(
        nodes, [&](const auto& node) { return vouches(question, node, self); });
    proof = std::to_string(vouching) +
            " voters have left the old primary and have no more WAL than " + self.name + "; " +
            std::to_string(question.voters->needed) + " are needed";
    // Patroni starts a crashed primary as a standby. Its disk has what it committed alone.
    const bool was_primary = question.voters->names.front() == self.name;
    if (auto doubt = committed_alone(question.seen); !doubt.empty() && !was_primary)
      proof = std::move(doubt);
    else if (stands_still && vouching >= question.voters->needed)
      return {Promotion::open, {model::Loss::none, proof}};
  }
  for (const auto& node : nodes)
    if (stays_ahead(question, node, self))
      return {Promotion::give_way, {model::Loss::unknown, node.name + " has more WAL"}, node.name};
  if (!stands_still)
    return unproven(Promotion::wait, self.name + " has not stopped WAL receipt yet");
  // Where a proof may still come, it gets the time to.
  const bool harmless = question.waited || (question.all_known && !question.voters);
  const bool opens = question.may_lose && harmless && !question.before.nodes.empty();
  return unproven(opens ? Promotion::open : Promotion::wait, proof);
}

}  // namespace pgmahout::decide
