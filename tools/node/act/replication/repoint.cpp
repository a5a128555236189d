#include "node/act/replication/repoint.hpp"

#include <vector>

#include "node/act/replication/conninfo.hpp"

namespace pgmahout::act {

model::Result<void> repoint(const Context& context, const model::Node& standby,
                            const model::Node& primary) {
  const auto session = context.sql.connect(superuser_at(context, standby), context.deadline);
  if (!session) return std::unexpected(session.error());
  return repoint(context, **session, standby, primary);
}

// Skips settings that are already correct: each ALTER SYSTEM waits for the disk, while clients wait
// for their commits to be confirmed.
model::Result<void> repoint(const Context& context, ports::SqlSession& session,
                            const model::Node& standby, const model::Node& primary) {
  const auto right = session.run({"SELECT current_setting('primary_slot_name') = $1"
                                  "   AND current_setting('recovery_target_timeline') = 'latest'",
                                  {standby.slot_name}},
                                 context.deadline);
  if (!right) return std::unexpected(right.error());
  const std::string conninfo = primary_conninfo_of(context, standby, primary);
  std::vector<ports::Query> queries{
      {"ALTER SYSTEM SET primary_conninfo = " + ports::sql_literal(conninfo), {}}};
  if (right->rows.at(0).at(0) != "t") {
    queries.push_back(
        {"ALTER SYSTEM SET primary_slot_name = " + ports::sql_literal(standby.slot_name), {}});
    queries.push_back({"ALTER SYSTEM SET recovery_target_timeline = 'latest'", {}});
  }
  queries.push_back({"SELECT pg_reload_conf()", {}});
  for (const auto& query : queries)
    if (const auto done = session.run(query, context.deadline); !done)
      return std::unexpected(done.error());
  return {};
}

}  // namespace pgmahout::act
