#include "node/act/pgpool/pgpool_remedies.hpp"

#include <algorithm>
#include <memory>

#include "decide/present_primary.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/journal.hpp"
#include "node/act/pgpool/pcp.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kReattachTimeout{6000};
constexpr ports::Duration kRestartLockTimeout{1000};
// systemd waits two seconds, and then the watchdog has to rejoin its cluster.
constexpr ports::Duration kPgpoolRestartWait{8000};
// The key is "pgpool" in ASCII, distinct from pgmahout's other locks.
constexpr const char* kTryPgpoolRestartLock =
    "SELECT pg_try_advisory_lock(x'7067706f6f6c'::bigint)";

// Prefers a primary that is shown as down, as the status file may say after a restart: Pgpool-II
// never checks it until it is attached. Otherwise picks a standby that is shown as up.
const model::BackendView* to_attach(const model::BackendViews& views, int primary_id) {
  const auto primary = std::ranges::find(views, primary_id, &model::BackendView::id);
  if (primary != views.end() && !primary->up) return &*primary;
  const auto standby = std::ranges::find_if(
      views, [&](const auto& each) { return each.up && each.id != primary_id; });
  return standby == views.end() ? nullptr : &*standby;
}

// The lock for restarting a Pgpool-II. It is on the primary and lasts as long as the session. Null:
// another node holds it, or the primary does not answer.
std::unique_ptr<ports::SqlSession> take_lock(const Context& context,
                                             const model::NodeState& primary) {
  const auto& node = context.cluster.at(primary.id);
  const auto deadline = context.deadline.within(kRestartLockTimeout);
  auto session = context.sql.connect(superuser_at(context, node), deadline);
  if (!session) return nullptr;
  const auto locked = (*session)->run({kTryPgpoolRestartLock, {}}, deadline);
  const bool ours = locked && !locked->rows.empty() && locked->rows.front().front() == "t";
  return ours ? std::move(*session) : nullptr;
}

}  // namespace

void force_pgpool_rescan(const Context& context, int primary_id, const model::BackendViews& views) {
  const auto* chosen = to_attach(views, primary_id);
  if (chosen == nullptr) return;
  const auto& node = context.cluster.at(chosen->id);
  const Context bounded = within(context, kReattachTimeout);
  if (chosen->up) {
    const auto detached = pcp(bounded, "pcp_detach_node", {"-n", std::to_string(node.id)});
    if (!detached) context.log.warn("{}", to_string(detached.error()));
  }
  if (const auto done = attach(bounded, node); !done)
    context.log.warn("{}", to_string(done.error()));
}

bool kill_and_restart_pgpool(const Context& context, const std::string& reason) {
  const auto seen = poll_servers(context, kRestartLockTimeout);
  const bool failing_over = std::ranges::any_of(
      seen.nodes, [](const auto& node) { return node.server && node.server->in_turn; });
  const auto* primary = decide::present_primary(seen, context.cluster.replication);
  const auto alone = primary == nullptr ? nullptr : take_lock(context, *primary);
  if (failing_over || (primary != nullptr && alone == nullptr)) {
    context.log.info("{}, but {}: Pgpool-II is left alone", reason,
                     failing_over ? "a failover is running" : "another Pgpool-II is restarting");
    return false;
  }
  context.log.error("{}: killing Pgpool-II so that systemd restarts it", reason);
  const Journal journal(context, "guard");
  journal.note({{"killed", "Pgpool-II"}, {"reason", reason}});
  if (const auto done = context.pgpool.end(); !done)
    context.log.error("{}", to_string(done.error()));
  if (alone != nullptr) context.deadline.sleep(kPgpoolRestartWait);
  return true;
}

}  // namespace pgmahout::act
