#include "node/decide/vip_decision.hpp"

#include <algorithm>

namespace pgmahout::decide {

namespace {

constexpr std::int64_t kVipDropGraceMs = 2000;
// Three times the length of an election.
constexpr std::int64_t kElectionGraceMs = 20000;

}  // namespace

bool vip_is_missing(const VipQuestion& question) {
  return question.is_survivor && !question.here && question.leads.value_or(false);
}

bool vip_was_left_behind(const VipQuestion& question) {
  return question.here && (!question.pgpool_runs || !question.leads.value_or(true));
}

bool vip_is_taken_away(const VipQuestion& question) {
  const bool may_be_elected = question.pgpool_runs && !question.is_led;
  return vip_was_left_behind(question) &&
         question.ms > (may_be_elected ? kElectionGraceMs : kVipDropGraceMs);
}

// Among equal priorities the oldest watchdog wins. The guard does not know their ages.
bool will_lead(int node, std::span<const Candidate> candidates) {
  const auto self = std::ranges::find(candidates, node, &Candidate::node);
  if (self == candidates.end() || self->gone) return false;
  const auto left = std::ranges::count(candidates, false, &Candidate::gone);
  return 2 * left > std::ssize(candidates) &&
         std::ranges::none_of(candidates, [&](const Candidate& other) {
           return other.node != node && !other.gone && other.priority >= self->priority;
         });
}

}  // namespace pgmahout::decide
