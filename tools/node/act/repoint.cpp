#include "node/act/repoint.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <array>
#include <vector>

#include "node/act/conninfo.hpp"

namespace pgmahout::act {

namespace {

// An array literal. Slot names contain no characters that need quoting (slot.c).
std::string slots_of_all_but(const Context& context, const std::string& name) {
  std::vector<std::string> slots;
  for (const auto& node : context.cluster.nodes)
    if (node.name != name) slots.push_back(node.slot_name);
  return fmt::format("{{{}}}", fmt::join(slots, ","));
}

}  // namespace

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

model::Result<void> make_peer_slots(const Context& context, const model::Node& primary) {
  const auto session = context.sql.connect(superuser_at(context, primary), context.deadline);
  if (!session) return std::unexpected(session.error());
  return make_peer_slots(context, **session, primary);
}

// Keeps active slots and recreates those whose WAL is gone.
model::Result<void> make_peer_slots(const Context& context, ports::SqlSession& session,
                                    const model::Node& primary) {
  const std::string peers = slots_of_all_but(context, primary.name);
  const std::array<ports::Query, 2> queries{
      {{"SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots"
        " WHERE slot_name = $1 OR (slot_name = ANY($2::name[]) AND NOT active AND"
        "       (restart_lsn IS NULL OR wal_status IN ('lost', 'unreserved')))",
        {primary.slot_name, peers}},
       {"SELECT pg_create_physical_replication_slot(name, true) FROM unnest($1::name[]) AS name"
        " WHERE name NOT IN (SELECT slot_name FROM pg_replication_slots)",
        {peers}}}};
  for (const auto& query : queries)
    if (const auto done = session.run(query, context.deadline); !done)
      return std::unexpected(done.error());
  return {};
}

model::Result<void> drop_peer_slots(const Context& context) {
  return model::without_value(ports::query(context.sql, local_superuser(context),
                                           {"SELECT pg_drop_replication_slot(slot_name)"
                                            " FROM pg_replication_slots"
                                            " WHERE NOT active AND slot_name = ANY($1::name[])"
                                            "   AND EXISTS (SELECT FROM pg_stat_wal_receiver)",
                                            {slots_of_all_but(context, context.self.name)}},
                                           context.deadline));
}

}  // namespace pgmahout::act
