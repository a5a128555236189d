#include "node/act/replication/slots.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <array>
#include <vector>

namespace pgmahout::act {

namespace {

std::string text(const std::optional<std::string>& cell) { return cell.value_or(""); }

model::Result<void> run(const Context& context, const ports::SqlTarget& primary,
                        const ports::Query& query) {
  return model::without_value(ports::query(context.sql, primary, query, context.deadline));
}

// An array literal. Slot names contain no characters that need quoting (slot.c).
std::string slots_of_all_but(const Context& context, const std::string& name) {
  std::vector<std::string> slots;
  for (const auto& node : context.cluster.nodes)
    if (node.name != name && context.cluster.receives_wal(node) && !node.slot_name.empty())
      slots.push_back(node.slot_name);
  return fmt::format("{{{}}}", fmt::join(slots, ","));
}

SlotState parse_slot(const ports::Row& row) {
  const std::string status = text(row.at(2));
  return {.name = text(row.at(0)),
          .reserved = text(row.at(1)) == "t",
          .lost = status == "lost" || status == "unreserved",
          .active_pid = row.at(3) ? std::stoi(*row.at(3)) : 0,
          .client_address = text(row.at(4))};
}

model::Error in_use(const SlotState& slot, const ports::SqlTarget& primary) {
  return {.kind = model::ErrorKind::refused,
          .what = fmt::format("the replication slot {} is in use by {} (WAL sender {})", slot.name,
                              slot.client_address.empty() ? "a local process" : slot.client_address,
                              slot.active_pid),
          .node = primary.node,
          .hint =
              "another machine replicates under this node's name; stop it, or give the nodes "
              "different pgmahout_slot_name"};
}

// A WAL sender exits only when it notices that its peer is gone, which can take wal_sender_timeout.
model::Result<std::optional<SlotState>> wait_until_free(const Context& context,
                                                        const ports::SqlTarget& primary,
                                                        const model::Node& owner) {
  constexpr ports::Duration kSlotSettleWait{3000};
  constexpr ports::Duration kSlotReleaseWait{10000};
  model::Result<std::optional<SlotState>> slot;
  const auto settled = [&] {
    slot = find_slot(context, primary, owner.slot_name);
    return !slot || !*slot || (*slot)->active_pid == 0;
  };
  if (ports::wait_until(settled, context.deadline.within(kSlotSettleWait), ports::Duration{200}))
    return slot;
  if ((*slot)->client_address != owner.address) return std::unexpected(in_use(**slot, primary));
  const std::string pid = std::to_string((*slot)->active_pid);
  context.log.info("terminating the WAL sender {} that a dead process of this node left behind",
                   pid);
  if (auto done = run(context, primary, {"SELECT pg_terminate_backend($1::int)", {pid}}); !done)
    return std::unexpected(done.error());
  if (ports::wait_until(settled, context.deadline.within(kSlotReleaseWait), ports::Duration{100}))
    return slot;
  return std::unexpected(in_use(**slot, primary));
}

}  // namespace

model::Result<std::optional<SlotState>> find_slot(const Context& context,
                                                  const ports::SqlTarget& primary,
                                                  const std::string& name) {
  const auto rows = ports::query(
      context.sql, primary,
      {"SELECT slot_name, restart_lsn IS NOT NULL, wal_status, active_pid, host(client_addr)"
       "  FROM pg_replication_slots LEFT JOIN pg_stat_replication ON pid = active_pid"
       " WHERE slot_name = $1",
       {name}},
      context.deadline);
  if (!rows) return std::unexpected(rows.error());
  if (rows->rows.empty()) return std::nullopt;
  return parse_slot(rows->rows.front());
}

model::Result<void> make_slot(const Context& context, const ports::SqlTarget& primary,
                              const std::string& name) {
  return run(context, primary, {"SELECT pg_create_physical_replication_slot($1, true)", {name}});
}

model::Result<void> drop_slot(const Context& context, const ports::SqlTarget& primary,
                              const std::string& name) {
  return run(context, primary,
             {"SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots"
              " WHERE slot_name = $1",
              {name}});
}

model::Result<bool> ensure_slot(const Context& context, const ports::SqlTarget& primary,
                                const model::Node& owner) {
  const auto slot = wait_until_free(context, primary, owner);
  if (!slot) return std::unexpected(slot.error());
  if (*slot && (*slot)->reserved && !(*slot)->lost) return false;
  if (*slot)
    if (auto done = drop_slot(context, primary, owner.slot_name); !done)
      return std::unexpected(done.error());
  if (auto done = make_slot(context, primary, owner.slot_name); !done)
    return std::unexpected(done.error());
  return !slot->has_value();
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
  if (const auto done = session.run(queries.front(), context.deadline); !done)
    return std::unexpected(done.error());
  // Patroni may make each of them at the same moment.
  for (auto tries = context.cluster.nodes.size();; --tries) {
    const auto done = session.run(queries.back(), context.deadline);
    if (done || done.error().sqlstate != "42710" || tries == 0) return model::without_value(done);
  }
}

model::Result<void> drop_peer_slots(const Context& context) {
  return model::without_value(
      ask_own_server(context, {"SELECT pg_drop_replication_slot(slot_name)"
                               " FROM pg_replication_slots"
                               " WHERE NOT active AND slot_name = ANY($1::name[])"
                               "   AND EXISTS (SELECT FROM pg_stat_wal_receiver)",
                               {slots_of_all_but(context, context.self.name)}}));
}

}  // namespace pgmahout::act
