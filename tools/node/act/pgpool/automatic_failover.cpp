#include "node/act/pgpool/automatic_failover.hpp"

#include <algorithm>
#include <utility>

#include "decide/present_primary.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/failover/brake.hpp"
#include "node/act/failover/failover.hpp"
#include "node/act/pause.hpp"
#include "node/act/pgpool/pcp.hpp"
#include "node/act/troubles.hpp"
#include "node/observe/server.hpp"
#include "settings/derived.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kSessionCountTimeout{2000};
constexpr const char* kIsCrowded =
    "SELECT count(*) + $1::int >= current_setting('max_connections')::int -"
    "                             current_setting('superuser_reserved_connections')::int"
    "  FROM pg_stat_activity WHERE backend_type = 'client backend'";

constexpr ports::Duration kOldPrimaryPollTimeout{1000};

// Longer than Pgpool-II's checks and votes take.
constexpr const char* kWasJustMended =
    "SELECT size > 0 AND modification > now() - interval '20 s' FROM pg_stat_file($1, true)";

constexpr const char* kHasNote = "SELECT size > 0 FROM pg_stat_file($1, true)";

bool is_true_at(const Context& context, const model::Node& node, const ports::Query& question) {
  const auto rows = ports::query(context.sql, superuser_at(context, node), question,
                                 context.deadline.within(kSessionCountTimeout));
  return rows && rows->rows.at(0).at(0) == "t";
}

model::Error only_rejects(const model::Node& node, const std::string& what, std::string hint) {
  return {.kind = model::ErrorKind::refused,
          .what = "nobody is promoted: " + node.name + " has only " + what,
          .hint = std::move(hint) + "; pgmahout switchover replaces it anyway"};
}

model::Result<void> unless_paused(const Context& context, const decide::PgpoolCall& call) {
  const auto may_replace = [&](const model::Node& primary) {
    return check_admits_pgpool(context, primary);
  };
  if (const auto* lost = context.cluster.find(call.node_id); lost != nullptr && !is_paused(context))
    if (auto waited = wait_for_brake(context, *lost); !waited) return waited;
  if (!is_paused(context)) return failover(context, call, may_replace);
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = "nobody is promoted: automatic failover is paused",
                                      .hint = "pgmahout resume ends that; pgmahout failover "
                                              "promotes a standby by hand"});
}

// Pgpool-II has detached the primary and searches the other nodes for one. It takes this request as
// soon as it gives up, so clients need not wait for a guard. Another failover may be about to
// replace the node; then it stays detached.
void attach_if_primary(const Context& context, const model::Node& lost) {
  const auto seen = poll_servers(context, kOldPrimaryPollTimeout);
  const auto* primary = decide::present_primary(seen, context.cluster.replication);
  const bool failing_over = std::ranges::any_of(
      seen.nodes, [](const auto& node) { return node.server && node.server->in_turn; });
  if (primary == nullptr || primary->id != lost.id || failing_over) return;
  context.log.info("node={} is primary as before: it is attached again", lost.name);
  const auto asked = pcp(context, "pcp_attach_node", {"-n", std::to_string(lost.id)});
  if (!asked) context.log.warn("not attached yet: {}", to_string(asked.error()));
}

}  // namespace

// Pgpool-II closes its own connections before it calls failover, so these count as taken.
model::Result<void> check_admits_pgpool(const Context& context, const model::Node& node) {
  const auto pooled = settings::pool_size(context.cluster) * context.cluster.pgpool.max_pool;
  if (is_true_at(context, node, {kIsCrowded, {std::to_string(pooled)}}))
    return std::unexpected(only_rejects(node, "run out of connections",
                                        "end idle sessions, or raise pgmahout_max_connections"));
  const auto login = context.sql.connect(role_at(context, node, context.cluster.pgpool.user),
                                         context.deadline.within(kSessionCountTimeout));
  if (!login && observe::rejects(login.error()))
    return std::unexpected(
        only_rejects(node, "rejected Pgpool-II: " + login.error().what, "see pgmahout status"));
  // A lock on a catalog holds up Pgpool-II's login to postgres, and no client of another database.
  if ((!login && login.error().kind == model::ErrorKind::no_answer) ||
      is_true_at(context, node, {kHasNote, {trouble_path(context, model::kLockedTrouble)}}))
    return std::unexpected(only_rejects(node, "let Pgpool-II's login wait", "see pgmahout status"));
  if (is_true_at(context, node, {kWasJustMended, {trouble_path(context, model::kPutBackTrouble)}}))
    return std::unexpected(
        only_rejects(node, "had a broken login, which is put back", "see pgmahout status"));
  return {};
}

model::Result<void> automatic_failover(const Context& context, const decide::PgpoolCall& call) {
  auto done = unless_paused(context, call);
  if (!done) note_trouble(context, model::kFailoverTrouble, done.error());
  const auto* lost = context.cluster.find(call.node_id);
  // After any other error a promotion may still be under way.
  if (!done && done.error().kind == model::ErrorKind::refused && lost != nullptr)
    attach_if_primary(context, *lost);
  return done;
}

}  // namespace pgmahout::act
