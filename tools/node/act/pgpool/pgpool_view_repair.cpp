#include "node/act/pgpool/pgpool_view_repair.hpp"

#include <algorithm>

#include "node/act/ask_nodes.hpp"
#include "node/act/pgpool/pcp.hpp"
#include "node/act/pgpool/pgpool_remedies.hpp"
#include "node/act/pgpool/watchdog_view.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kViewComparisonTimeout{6000};
constexpr ports::Duration kAgreedViewLifetime{120000};
constexpr ports::Duration kUnknownViewDelay{10000};
// Longer than a failover, after which the leader updates the other nodes.
constexpr ports::Duration kDisagreementLimit{15000};
constexpr ports::Duration kLeftOutPollTimeout{1000};

// Then the leader's own guard is at work, and may need the one turn to restart a Pgpool-II.
bool leaves_a_standby_out(const Context& context, const model::BackendViews& views) {
  const auto seen = poll_servers(context, kLeftOutPollTimeout);
  return std::ranges::any_of(views, [&](const model::BackendView& backend) {
    const auto node = std::ranges::find(seen.nodes, backend.id, &model::NodeState::id);
    return !backend.up && node != seen.nodes.end() && node->is_standby() && node->server->receiving;
  });
}

}  // namespace

void PgpoolViewRepair::poll() {
  if (now() < next_poll_) return;
  const auto found = compare_with_leader();
  const bool disagrees = found == Comparison::disagrees;
  if (!disagrees)
    next_poll_ = now() + (found == Comparison::agrees ? kAgreedViewLifetime : kUnknownViewDelay);
  if (disagreeing_.poll(disagrees, now()) < kDisagreementLimit) return;
  disagreeing_.restart();
  if (!restart_.is_due(now())) return;
  if (kill_and_restart_pgpool(context_, "Pgpool-II's view of the nodes differs from the leader's"))
    restart_.failed(now());
}

// No answer is not a disagreement: either Pgpool-II may be in the middle of a failover. Nor is it
// an agreement: one that starts beside the leader may copy its view before that has a primary.
PgpoolViewRepair::Comparison PgpoolViewRepair::compare_with_leader() const {
  const Context bounded = within(context_, kViewComparisonTimeout);
  const auto watchdog = ask_watchdog(bounded);
  if (!watchdog || !watchdog->quorum) return Comparison::unknown;
  if (watchdog->leader) return Comparison::agrees;
  const auto others = peers(bounded);
  const auto leader = std::ranges::find(others, watchdog->leader_host, &model::Node::address);
  if (leader == others.end()) return Comparison::unknown;
  const auto here = ask_pgpool_view(bounded);
  const auto there = ask_pgpool_view_of(bounded, **leader);
  if (!here || !there) return Comparison::unknown;
  if (*here != *there)
    return leaves_a_standby_out(bounded, *there) ? Comparison::unknown : Comparison::disagrees;
  return std::ranges::any_of(*here, &model::BackendView::primary) ? Comparison::agrees
                                                                  : Comparison::unknown;
}

}  // namespace pgmahout::act
