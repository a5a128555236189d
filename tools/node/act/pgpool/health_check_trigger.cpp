#include "node/act/pgpool/health_check_trigger.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kMostBetweenChecks{600000};

}  // namespace

// Does not trigger again during a check: a check that is waiting between retries would retry
// immediately. The pause grows for a node that stays down, since Pgpool-II knows about it.
void HealthCheckTrigger::look() {
  const auto look = around_.recent(timers_.checked_after);
  const auto now = context_.deadline.clock().now();
  const ports::Duration check = timers_.checked_after + settings::tolerated_pause(timers_);
  for (const auto& node : look.seen.nodes) {
    if (node.server) {
      silent_.erase(node.id);
      continue;
    }
    auto& silence =
        silent_.try_emplace(node.id, look.begun, BackOff(check, kMostBetweenChecks)).first->second;
    if (now - silence.since < timers_.checked_after || !silence.next_check.is_due(now)) continue;
    silence.next_check.failed(now);
    context_.log.debug("{} does not answer: triggering a health check", node.name);
    context_.pgpool.check_health(node.id);
  }
}

}  // namespace pgmahout::act
