#include "node/decide/entrance_decision.hpp"

#include <algorithm>
#include <tuple>

namespace pgmahout::decide {

namespace {

// The HAProxies see a new primary at different moments.
constexpr std::int64_t kClosedGraceMs = 3000;
// Longer than a restart of Pgpool-II.
constexpr std::int64_t kPartlyGraceMs = 10000;

// Clients have learnt the newer holder's hardware address.
bool is_newer(const Door& one, const Door& other) {
  return std::tie(one.term, other.node) > std::tie(other.term, one.node);
}

// On the primary's node the address saves a hop, and clients depend on one host only.
bool suits_better(const Door& one, const Door& other) {
  return std::tie(one.fitness, one.is_primary, other.node) >
         std::tie(other.fitness, other.is_primary, one.node);
}

std::int64_t grace_of(Fitness holder) {
  if (holder == Fitness::closed) return kClosedGraceMs;
  return holder == Fitness::partly ? kPartlyGraceMs : 0;
}

std::string fault_of(const Door& holder) {
  if (holder.fitness == Fitness::leaving) return holder.node + " leaves";
  if (holder.fitness == Fitness::closed) return holder.node + " leads no client to the primary";
  if (holder.fitness == Fitness::partly) return holder.node + " serves only in part";
  return holder.node + " is not the primary";
}

EntranceDecision as_holder(const EntranceQuestion& question) {
  for (const Door& other : question.heard)
    if (other.hold == Hold::holds && is_newer(other, question.self))
      return {EntranceStep::give_up, 0, other.node + " has it"};
  if (!is_with_most(question) && question.self.fitness <= Fitness::closed)
    return {EntranceStep::give_up, kClosedGraceMs, "this node is cut off from the primary"};
  return {};
}

// A node that does not hear the holder never relieves it, so it is no rival.
EntranceDecision beside_holder(const EntranceQuestion& question, const Door& holder) {
  const auto is_rival = [&](const Door& other) {
    return other.hears_holder && suits_better(other, question.self);
  };
  if (question.self.fitness <= holder.fitness || std::ranges::any_of(question.heard, is_rival))
    return {};
  return {EntranceStep::relieve, grace_of(holder.fitness), fault_of(holder)};
}

}  // namespace

bool is_with_most(const EntranceQuestion& question) {
  const std::size_t twice = 2 * (question.heard.size() + 1);
  const bool has_primary =
      question.self.is_primary || std::ranges::any_of(question.heard, &Door::is_primary);
  return twice > question.nodes || (twice == question.nodes && has_primary);
}

EntranceDecision decide_entrance(const EntranceQuestion& question) {
  const auto& heard = question.heard;
  if (question.self.hold == Hold::holds) return as_holder(question);
  if (!is_with_most(question) || std::ranges::contains(heard, Hold::taking, &Door::hold) ||
      std::ranges::count(heard, Hold::holds, &Door::hold) > 1)
    return {};
  if (const auto holder = std::ranges::find(heard, Hold::holds, &Door::hold); holder != heard.end())
    return beside_holder(question, *holder);
  const auto goes_first = [&](const Door& other) {
    return other.hears_holder || suits_better(other, question.self);
  };
  if (std::ranges::any_of(heard, goes_first)) return {};
  return {EntranceStep::take, 0, "no node that answers has it"};
}

}  // namespace pgmahout::decide
