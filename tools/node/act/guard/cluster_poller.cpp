#include "node/act/guard/cluster_poller.hpp"

#include "node/act/poll_servers.hpp"

namespace pgmahout::act {

namespace {

// One task of the guard polls every second, and the poll itself takes a moment.
constexpr ports::Duration kRecent{1500};

}  // namespace

// Polls without holding the mutex: a silent server must not block the other tasks.
ClusterPoller::Look ClusterPoller::anew(ports::Duration patience) {
  const auto begun = asking_.deadline.clock().now();
  Look look{.seen = poll_servers(asking_, patience), .begun = begun};
  const std::lock_guard lock(mutex_);
  if (!last_ || last_->begun < begun) last_ = look;
  return look;
}

ClusterPoller::Look ClusterPoller::recent(ports::Duration patience) {
  {
    const std::lock_guard lock(mutex_);
    if (last_ && asking_.deadline.clock().now() - last_->begun < kRecent) return *last_;
  }
  return anew(patience);
}

}  // namespace pgmahout::act
