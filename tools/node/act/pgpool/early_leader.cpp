#include "node/act/pgpool/early_leader.hpp"

#include <algorithm>

#include "decide/retry.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/network/lost_hosts.hpp"
#include "node/act/pgpool/automatic_failover.hpp"
#include "node/act/pgpool/escalation.hpp"
#include "node/act/pgpool/watchdog_view.hpp"
#include "node/decide/isolation.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kVipTakeoverTimeout{2500};
constexpr ports::Duration kLeaderQueryInterval{200};

constexpr ports::Duration kEarlyFailoverTimeout{60000};
constexpr ports::Duration kEarlyPollTimeout{1000};

// A host counts as unreachable after the watchdog's deadtime, but the failover profile may tolerate
// a longer pause.
ports::Duration left_to_tolerate(const settings::Timers& timers) {
  const ports::Duration tolerated = settings::tolerated_pause(timers);
  return std::max(tolerated - timers.wd_heartbeat_deadtime + timers.wd_heartbeat_keepalive / 2,
                  ports::Duration::zero());
}

}  // namespace

void EarlyVipTakeover::poll(const std::set<int>& silent) {
  const auto now = context_.deadline.clock().now();
  if (silent == settled_ || now < next_poll_) return;
  next_poll_ = now + kLeaderQueryInterval;
  if (silent.empty() ||
      inherit_vip(within(context_, kVipTakeoverTimeout), silent) != Inheritance::unknown)
    settled_ = silent;
}

EarlyFailover::EarlyFailover(const Context& context, const settings::Timers& timers)
    : context_(context), patience_(left_to_tolerate(timers)) {}

void EarlyFailover::poll() {
  const auto gone = lost_hosts(context_);
  if (gone.empty()) {
    next_.reset();
    settled_.clear();
  }
  if (silent_.poll(!gone.empty(), now()) < patience_ || gone.empty() || gone == settled_) return;
  if (next_.is_due(now()) && is_next_leader(context_, gone) && is_leader_gone(gone))
    replace_one_of(gone);
}

bool EarlyFailover::is_leader_gone(const std::set<int>& gone) const {
  const auto watchdog = ask_watchdog(context_);
  if (!watchdog) return false;
  const auto* leader = leader_of(*watchdog, context_.cluster);
  return leader == nullptr || gone.contains(leader->id);
}

void EarlyFailover::replace_one_of(const std::set<int>& gone) {
  const auto seen = poll_servers(context_, kEarlyPollTimeout, gone);
  const bool no_primary = !seen.has_writer();
  if (!no_primary) {
    settled_ = gone;
    return;
  }
  const auto call = decide::failover_to_retry({.seen = seen, .self = context_.self.id});
  next_.failed(now());
  if (!call || !gone.contains(call->node_id)) return;
  if (decide::successor_needs_quorum(seen, context_.cluster.replication)) return;
  context_.log.warn("{} and the watchdog leader are unreachable: this node starts the failover",
                    context_.cluster.at(call->node_id).name);
  const auto done = automatic_failover(within(context_, kEarlyFailoverTimeout), *call);
  if (!done) context_.log.error("{}", to_string(done.error()));
}

}  // namespace pgmahout::act
