#include "node/act/replication/physical_slots.hpp"

#include <map>

#include "model/json.hpp"
#include "model/logical_slots.hpp"
#include "node/observe/server.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act {

namespace {

// The primary's slots that this node knows of, and whether its copy is usable.
using SlotCopies = std::map<std::string, bool>;
using SlotPositions = std::map<std::string, std::optional<std::string>>;

constexpr const char* kSlotCopiesRecord = "physical_slots.json";
constexpr ports::Duration kSlotCopiesTimeout{4000};

// It fails on a standby, whose slots must not pass for the primary's.
constexpr const char* kPrimarysPhysicalSlots = R"(
  SELECT slot_name, restart_lsn FROM pg_current_wal_lsn() LEFT JOIN pg_replication_slots
      ON slot_type = 'physical' AND NOT temporary AND wal_status IS DISTINCT FROM 'lost')";

// The feedback in a former primary's slot would hold the new primary's VACUUM back for ever.
constexpr const char* kDropUselessCopy = R"(
  SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots
   WHERE slot_name = $1 AND slot_type = 'physical' AND NOT active AND pg_is_in_recovery()
     AND ($3::bool OR wal_status = 'lost' OR xmin IS NOT NULL OR catalog_xmin IS NOT NULL
          OR (restart_lsn IS NULL) <> ($2::pg_lsn IS NULL)))";
constexpr const char* kMakeCopy = R"(
  SELECT pg_create_physical_replication_slot($1, $2::pg_lsn IS NOT NULL)
   WHERE pg_is_in_recovery() AND NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = $1))";
// A slot keeps whole files.
constexpr const char* kAdvanceCopy = R"(
  SELECT $2::pg_lsn IS NULL OR floor((restart_lsn - '0/0') / size) <= floor(($2 - '0/0') / size),
         CASE WHEN NOT active AND restart_lsn < least($2, pg_last_wal_replay_lsn()) AND pg_is_in_recovery()
              THEN pg_replication_slot_advance(slot_name, $2) END
    FROM pg_replication_slots, pg_size_bytes(current_setting('wal_segment_size')) AS size
   WHERE slot_name = $1 AND slot_type = 'physical')";

SlotCopies noted_copies(const Context& context) {
  const auto record =
      model::parse_json(context.store.read(kSlotCopiesRecord).value_or("").value_or(""));
  SlotCopies copies;
  if (record.is_object())
    for (const auto& [name, is_usable] : record.items()) copies[name] = is_usable == true;
  return copies;
}

model::Result<SlotPositions> slots_of_others(const Context& context,
                                             const ports::SqlTarget& primary) {
  const auto rows =
      ports::query(context.sql, primary, {.text = kPrimarysPhysicalSlots}, context.deadline);
  if (!rows) return std::unexpected(rows.error());
  SlotPositions slots;
  for (const auto& row : rows->rows)
    if (row.at(0) && model::is_slot_of_other_program(context.cluster, *row.at(0)))
      slots[*row.at(0)] = row.at(1);
  return slots;
}

// Returns whether the copy is usable.
bool follow_slot(const Context& context, const std::string& name,
                 const std::optional<std::string>& position) {
  auto rows = ask_own_server(context, {kDropUselessCopy, {name, position, "f"}});
  if (rows) rows = ask_own_server(context, {kMakeCopy, {name, position}});
  if (rows) rows = ask_own_server(context, {kAdvanceCopy, {name, position}});
  if (!rows) context.log.debug("the slot {}: {}", name, rows.error().what);
  return rows && !rows->rows.empty() && rows->rows.front().at(0) == "t";
}

// Returns whether it is gone. Its program may still be connected here.
bool drop_copy(const Context& context, const std::string& name) {
  auto rows = ask_own_server(context, {kDropUselessCopy, {name, std::nullopt, "t"}});
  if (rows)
    rows =
        ask_own_server(context, {"SELECT FROM pg_replication_slots WHERE slot_name = $1", {name}});
  return rows && rows->rows.empty();
}

}  // namespace

void PhysicalSlots::poll() {
  if (!context_.server.postmaster() || !context_.self.may_lead()) return;
  const Context context = within(with_sql_port(context_, sessions_), kSlotCopiesTimeout);
  const auto role = ask_own_server(
      context, {.text = "SELECT pg_is_in_recovery(), (SELECT sender_host FROM pg_stat_wal_receiver"
                        " WHERE status = 'streaming')"});
  if (!role) return;
  observe::RowReader row(role->rows.at(0));
  const bool is_standby = row.flag();
  const auto* sender = context.cluster.find(observe::name_at(context.cluster, row.text()));
  if (is_standby && sender == nullptr) return;
  const auto theirs = slots_of_others(
      context, is_standby ? superuser_at(context, *sender) : local_superuser(context));
  if (!theirs) return;
  const auto before = noted_copies(context);
  SlotCopies copies;
  for (const auto& [name, position] : *theirs)
    copies[name] = is_standby && follow_slot(context, name, position);
  for (const auto& [name, was_usable] : before)
    if (is_standby && !theirs->contains(name) && !drop_copy(context, name)) copies[name] = false;
  if (copies == before) return;
  if (const auto done = context.store.write(kSlotCopiesRecord, model::to_line(copies)); !done)
    context.log.warn("{}", to_string(done.error()));
}

void mark_usable_copies(const Context& context, std::vector<model::SlotUse>& slots) {
  auto copies = noted_copies(context);
  for (auto& slot : slots)
    if (!slot.logical) slot.synced = copies[slot.name];
}

}  // namespace pgmahout::act
