#include "node/act/pgpool/pgpool_view_repair.hpp"

#include <algorithm>

#include "node/act/pgpool/pcp.hpp"
#include "node/act/pgpool/pgpool_remedies.hpp"
#include "node/act/pgpool/watchdog_view.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kViewComparisonTimeout{6000};
constexpr ports::Duration kAgreedViewLifetime{120000};
// Longer than a failover, after which the leader updates the other nodes.
constexpr ports::Duration kDisagreementLimit{15000};

}  // namespace

void PgpoolViewRepair::poll() {
  if (now() < next_poll_) return;
  const bool disagrees = disagrees_with_leader();
  if (!disagrees) next_poll_ = now() + kAgreedViewLifetime;
  if (disagreeing_.poll(disagrees, now()) < kDisagreementLimit) return;
  disagreeing_.restart();
  if (!restart_.is_due(now())) return;
  if (kill_and_restart_pgpool(context_, "Pgpool-II's view of the nodes differs from the leader's"))
    restart_.failed(now());
}

// No answer is not a disagreement: either Pgpool-II may be in the middle of a failover.
bool PgpoolViewRepair::disagrees_with_leader() const {
  const Context bounded = within(context_, kViewComparisonTimeout);
  const auto watchdog = ask_watchdog(bounded);
  if (!watchdog || watchdog->leader || !watchdog->quorum) return false;
  const auto others = peers(bounded);
  const auto leader = std::ranges::find(others, watchdog->leader_host, &model::Node::address);
  if (leader == others.end()) return false;
  const auto here = ask_pgpool_view(bounded);
  const auto there = ask_pgpool_view_of(bounded, **leader);
  return here && there && *here != *there;
}

}  // namespace pgmahout::act
