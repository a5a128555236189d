#include "node/act/replication/failover_lock.hpp"

#include <array>
#include <vector>

namespace pgmahout::act {

namespace {

// The key is "pgmahout" in ASCII. It must be the same in every version.
// Each database has its own advisory locks, and another failover may have come in by template1.
constexpr const char* kTryLock = R"(
  SELECT CASE WHEN pg_try_advisory_lock(x'70676d61686f7574'::bigint) THEN NOT EXISTS (
    SELECT FROM pg_locks WHERE locktype = 'advisory' AND objsubid = 1 AND pid <> pg_backend_pid()
       AND classid = x'70676d61'::int::oid AND objid = x'686f7574'::int::oid) END)";
constexpr ports::Duration kLockTimeout{3000};
constexpr ports::Duration kPause{100};

bool try_lock(ports::SqlSession& session, const ports::Deadline& deadline) {
  const auto rows = session.run({kTryLock, {}}, deadline);
  return rows && !rows->rows.empty() && rows->rows.front().front() == "t";
}

model::Error taken(const model::Node& node) {
  return {.kind = model::ErrorKind::refused,
          .what = "another failover is at work there",
          .node = node.name,
          .hint = "it is tried again when that one has ended"};
}

}  // namespace

model::Result<FailoverLock> FailoverLock::take(const Context& context,
                                               const model::Observation& observation, int lost_id) {
  std::vector<const model::Node*> standbys;
  for (const auto& state : observation.nodes)
    if (state.id != lost_id && state.is_candidate())
      standbys.push_back(&context.cluster.at(state.id));
  auto sessions = ports::at_once(context.runner, standbys, [&](const model::Node* node) {
    return context.sql.connect(superuser_at(context, *node), context.deadline);
  });
  FailoverLock lock;
  for (std::size_t index = 0; index < standbys.size(); ++index) {
    const auto& node = *standbys[index];
    auto& session = sessions[index];
    if (!session) {
      context.log.warn("node={} is not asked any more: {}", node.name, session.error().what);
      continue;
    }
    const auto locked = [&] { return try_lock(**session, context.deadline); };
    if (!ports::wait_until(locked, context.deadline.within(kLockTimeout), kPause))
      return std::unexpected(taken(node));
    lock.sessions_.emplace(node.id, std::move(*session));
  }
  return lock;
}

ports::SqlSession* FailoverLock::at(int id) const {
  const auto found = sessions_.find(id);
  return found == sessions_.end() ? nullptr : found->second.get();
}

model::Result<void> FailoverLock::renew(int first, const std::set<int>& dropped,
                                        const ports::Deadline& deadline) {
  const ports::Query nothing{"SELECT 1", {}};
  if (const auto done = at(first)->run(nothing, deadline); !done)
    return std::unexpected(done.error());
  for (const auto& [id, session] : sessions_) {
    if (dropped.contains(id)) continue;
    if (const auto done = session->run(nothing, deadline); !done)
      return std::unexpected(done.error());
  }
  return {};
}

model::Result<void> FailoverLock::claim(model::Timeline timeline, const model::Node& winner,
                                        const std::set<int>& dropped,
                                        const ports::Deadline& deadline) {
  const auto claim = ports::sql_literal(std::to_string(timeline.number) + " " + winner.name);
  const std::array<ports::Query, 3> queries{
      {{.text = "SET pgmahout.claimed = ''"},
       {.text = "ALTER SYSTEM SET pgmahout.claimed = " + claim},
       {.text = "SELECT pg_reload_conf()"}}};
  for (const auto& [id, session] : sessions_)
    for (const auto& query : queries) {
      if (dropped.contains(id)) break;
      if (const auto done = session->run(query, deadline); !done)
        return std::unexpected(done.error());
    }
  return {};
}

}  // namespace pgmahout::act
