#include "node/act/guard/cluster_poller.hpp"

#include <algorithm>

#include "node/act/ask_nodes.hpp"
#include "settings/timers.hpp"

namespace pgmahout::act {

namespace {

// One task of the guard polls every second, and the poll itself takes a moment.
constexpr ports::Duration kClusterPollInterval{1000};
constexpr ports::Duration kPollMargin{500};

}  // namespace

ClusterPoller::ClusterPoller(const Context& context)
    : sessions_(context.sql),
      asking_(with_sql_port(context, sessions_)),
      rest_(settings::timers_of(context.cluster.failover_profile).between_calm_polls -
            kClusterPollInterval) {}

// Polls without holding the mutex: a silent server must not block the other tasks.
ClusterPoller::Poll ClusterPoller::poll_now(ports::Duration patience) {
  const auto begun = asking_.deadline.clock().now();
  Poll result{.seen = poll_servers(asking_, patience), .begun = begun};
  const std::lock_guard lock(mutex_);
  if (!last_ || last_->begun < begun) last_ = result;
  rests_ = false;
  return result;
}

ClusterPoller::Poll ClusterPoller::recent(ports::Duration patience) {
  {
    const std::lock_guard lock(mutex_);
    if (last_ && age() < kClusterPollInterval + kPollMargin + (rests_ ? rest_ : ports::Duration{0}))
      return *last_;
  }
  return poll_now(patience);
}

void ClusterPoller::rest() {
  const auto answered = [](const model::NodeState& node) { return node.server.has_value(); };
  const std::lock_guard lock(mutex_);
  rests_ = rest_ > ports::Duration{0} && last_ && std::ranges::all_of(last_->seen.nodes, answered);
}

bool ClusterPoller::is_resting() {
  const std::lock_guard lock(mutex_);
  return rests_ && age() < rest_ + kPollMargin;
}

// The age of the last result. The caller holds the mutex.
ports::Duration ClusterPoller::age() const {
  if (!last_) return ports::Duration::max();
  return asking_.deadline.clock().since(last_->begun);
}

}  // namespace pgmahout::act
