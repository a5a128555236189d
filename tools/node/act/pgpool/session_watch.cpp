#include "node/act/pgpool/session_watch.hpp"

#include "decide/present_primary.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/pgpool/pcp.hpp"
#include "node/act/pgpool/pgpool_remedies.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kTestSessionTimeout{4000};
constexpr ports::Duration kViewQueryTimeout{6000};
// A running failover may fix the count by itself.
constexpr ports::Duration kRecountDelay{3000};
constexpr ports::Duration kSinceLastChange{60000};
// During a failover Pgpool-II does not replace children that exit.
constexpr ports::Duration kWakeDelay{1000};

}  // namespace

void SessionWatch::poll() {
  const bool wrong = !is_calm() && miscounts();
  if (!wrong) next_.reset();
  if (miscounting_.poll(wrong, now()) < kRecountDelay || !next_.is_due(now())) return;
  next_.failed(now());
  force_recount();
}

// A miscount happens only when a node is attached or detached, or returns while shown as down.
bool SessionWatch::is_calm() {
  const auto nodes = context_.pgpool.noted_nodes();
  if (!nodes) return false;
  if (nodes->age > kWakeDelay) wake_idle_processes(nodes->when);
  return nodes->all_up && nodes->age > kSinceLastChange;
}

// On every attach or detach Pgpool-II flags its idle children to restart "when it is convenient",
// which they notice only with their next session. A failover replaces them, and the replacements
// still obey the flag: they exit immediately, and clients wait a second or more for new ones. So
// the idle children are woken now, half at a time.
void SessionWatch::wake_idle_processes(std::filesystem::file_time_type changed) {
  if (changed != last_change_) {
    last_change_ = changed;
    halves_to_wake_ = 3;
  }
  if (halves_to_wake_ > 0 && context_.pgpool.wake_idle_half() > 0) --halves_to_wake_;
}

// Only this error counts: the repair would not help against others, such as a wrong password.
bool SessionWatch::miscounts() const {
  const auto done = ports::query(context_.sql, through_pgpool(context_), {"SELECT 1", {}},
                                 context_.deadline.within(kTestSessionTimeout));
  return !done && done.error().what.contains("unable to read message kind");
}

void SessionWatch::force_recount() {
  const auto seen = poll_servers(context_);
  const auto* primary = decide::present_primary(seen, context_.cluster.replication);
  const auto views = ask_pgpool_view(within(context_, kViewQueryTimeout));
  if (primary == nullptr || !views) return;
  // A server without a free connection causes the same error.
  for (const auto& view : *views)
    if (view.up && !lets_pgpool_in(context_, context_.cluster.at(view.id))) return;
  context_.log.error(
      "Pgpool-II terminates every session because it has miscounted its nodes: reattaching a "
      "standby to make it recount");
  force_pgpool_rescan(context_, primary->id, *views);
}

}  // namespace pgmahout::act
