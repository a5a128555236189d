#include "node/decide/witness_decision.hpp"

#include <algorithm>

#include "decide/present_primary.hpp"

namespace pgmahout::decide {

namespace {

using model::NodeState;

// A frozen witness has left its primary. If it got no WAL of that one's timeline, the successor may
// take the same number.
model::Timeline own_timeline(const WitnessQuestion& question) {
  return question.record.is_frozen() && question.end ? question.end->timeline
                                                     : question.record.timeline;
}

bool is_own_cluster(const WitnessQuestion& question, const NodeState& node) {
  return !question.record.follows.empty() &&
         node.server->system_identifier == question.record.cluster;
}

bool is_newer(const WitnessQuestion& question, const NodeState& node) {
  return is_own_cluster(question, node) && node.server->timeline > own_timeline(question) &&
         !question.record.bars(node.name, node.server->timeline);
}

// After a failover that went on without it, the witness alone would keep the old primary in office.
const NodeState* primary_to_follow(const WitnessQuestion& question) {
  const NodeState* elected = nullptr;
  for (const auto& node : question.seen.nodes)
    if (node.accepts_writes() && node.server->elected && is_newer(question, node) &&
        (elected == nullptr || node.server->timeline > elected->server->timeline))
      elected = &node;
  return elected != nullptr ? elected : present_primary(question.seen, question.replication);
}

// A failover locks the standby before it freezes the witness, and promotes over that lock.
bool stays_with(const NodeState& other, const std::string& primary) {
  return other.is_standby() && other.server->follows == primary && !other.server->in_turn &&
         !other.server->promoting;
}

bool is_out_of_the_race(const NodeState& other, const NodeState& primary) {
  if (!other.stopped) return false;
  const auto& stopped = *other.stopped;
  return !stopped.has_data || stopped.fenced || stopped.timeline < primary.server->timeline ||
         (stopped.timeline == primary.server->timeline && stopped.follows == primary.name);
}

// The first server besides that node of which the test does not hold, or null.
const NodeState* objector(const WitnessQuestion& question, const std::string& node,
                          const auto& agrees) {
  const auto found = std::ranges::find_if(question.seen.nodes, [&](const NodeState& other) {
    return other.may_lead && other.name != node && !agrees(other);
  });
  return found == question.seen.nodes.end() ? nullptr : &*found;
}

WitnessDecision without_primary(const WitnessQuestion& question) {
  const auto& followed = question.record.follows;
  const auto stays = [&](const NodeState& other) { return stays_with(other, followed); };
  if (question.record.is_frozen() && objector(question, followed, stays) == nullptr)
    return {WitnessAction::thaw, "the standby follows " + followed + " again"};
  return {WitnessAction::wait, "no node is primary"};
}

// Its WAL may hold the only copy of a commit, for as long as the other server may come back to it.
WitnessDecision about_foreign_wal(const WitnessQuestion& question, const NodeState& primary) {
  const auto streams = [&](const NodeState& other) { return other.streams_from(primary.name); };
  const bool is_given_up = question.is_told ||
                           (primary.server->elected && is_newer(question, primary)) ||
                           objector(question, primary.name, streams) == nullptr;
  return {is_given_up ? WitnessAction::set_aside : WitnessAction::wait,
          "it has WAL that is not in the history of " + primary.name, primary.id};
}

WitnessDecision by_its_wal(const WitnessQuestion& question, const NodeState& primary) {
  if (question.record.follows.empty())
    return {WitnessAction::set_aside, "it begins anew with " + primary.name, primary.id};
  const auto& end = question.end;
  const auto& server = *primary.server;
  if (!is_own_cluster(question, primary) ||
      (end && lineage_of(*end, question.history, server.history) != model::Lineage::ancestor))
    return about_foreign_wal(question, primary);
  if (end && end->timeline == server.timeline && end->lsn > server.write)
    return {question.is_told ? WitnessAction::set_aside : WitnessAction::wait,
            "it has more WAL than " + primary.name + ", which went back in time", primary.id};
  return {WitnessAction::follow, "it follows " + primary.name, primary.id};
}

}  // namespace

std::string why_not_vouching(const VouchQuestion& question) {
  if (question.fenced) return "it is fenced";
  if (question.record.follows.empty() || !question.end) return "it has no WAL yet";
  if (question.end->lsn < question.record.due) return "it has not caught up with a primary yet";
  if (question.free_bytes < question.record.segment_bytes) return "its disk is full";
  if (question.disk_hangs) return "its disk does not answer";
  return "";
}

WitnessDecision decide_witness(const WitnessQuestion& question) {
  const auto* primary = primary_to_follow(question);
  if (primary == nullptr) return without_primary(question);
  const auto& record = question.record;
  const bool goes_on = is_own_cluster(question, *primary) && primary->name == record.follows &&
                       primary->server->timeline == record.timeline && !record.is_frozen();
  const auto agrees = [&](const NodeState& other) {
    return stays_with(other, primary->name) || is_out_of_the_race(other, *primary);
  };
  if (!goes_on && !is_newer(question, *primary) && !question.is_told)
    if (const auto* other = objector(question, primary->name, agrees))
      return {WitnessAction::wait,
              primary->name + " accepts writes, but " + other->name + " may have replaced it",
              primary->id};
  return by_its_wal(question, *primary);
}

std::uint64_t first_to_keep(const StockQuestion& question) {
  const auto last = std::max<std::uint64_t>(question.end.bytes, 1) - 1;
  return std::min(question.standby_needs.value_or(model::Lsn{last}).bytes, last) /
         question.segment_bytes;
}

}  // namespace pgmahout::decide
