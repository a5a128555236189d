#include "node/act/pgpool/health_check_trigger.hpp"

#include <algorithm>

namespace pgmahout::act {

namespace {

constexpr ports::Duration kMaxHealthCheckInterval{600000};

// A calm cluster is polled less often than every second. The server may have been silent for that
// extra time already, so it is taken off the wait.
ports::Duration wait_before_check(const settings::Timers& timers) {
  constexpr std::chrono::seconds kOneSecond{1};
  return std::max(timers.checked_after - (timers.between_calm_polls - kOneSecond), kOneSecond);
}

}  // namespace

// Does not trigger again during a check: a check that is waiting between retries would retry
// immediately. The pause grows for a node that stays down, since Pgpool-II knows about it.
void HealthCheckTrigger::poll() {
  const auto wait = wait_before_check(timers_);
  const auto poll = poller_.recent(wait);
  const auto now = context_.deadline.clock().now();
  const ports::Duration check = timers_.checked_after + settings::tolerated_pause(timers_);
  for (const auto& node : poll.seen.nodes) {
    if (node.server || !context_.cluster.at(node.id).is_backend()) {
      silent_.erase(node.id);
      continue;
    }
    auto& silence =
        silent_.try_emplace(node.id, poll.begun, BackOff(check, kMaxHealthCheckInterval))
            .first->second;
    if (now - silence.since < wait || !silence.next_check.is_due(now)) continue;
    silence.next_check.failed(now);
    context_.log.debug("{} does not answer: triggering a health check", node.name);
    context_.pgpool.check_health(node.id);
  }
}

}  // namespace pgmahout::act
