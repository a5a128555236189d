#include "node/act/logical/slot_record.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "model/json.hpp"
#include "model/moment.hpp"
#include "node/act/journal.hpp"
#include "node/act/troubles.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act {

namespace {

constexpr const char* kLogicalSlotsRecord = "logical_slots.json";
constexpr std::int64_t kSlotLossShownSeconds = 3600;

// One row at least, for the timeline. Servers before 17 lack two of the columns.
constexpr const char* kLogicalSlots = R"(
  SELECT CASE WHEN NOT pg_is_in_recovery()
              THEN ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::bigint END,
         slot_name, active, (to_jsonb(s) -> 'failover')::bool, (to_jsonb(s) -> 'synced')::bool
    FROM (SELECT) AS always
    LEFT JOIN pg_replication_slots s
      ON slot_type = 'logical' AND NOT temporary AND wal_status IS DISTINCT FROM 'lost'
   ORDER BY slot_name)";

const model::SlotUse* copy_among(const LogicalSlots& server, const std::string& name,
                                 model::SlotCopier copier) {
  const auto found = std::ranges::find(server.slots, name, &model::SlotUse::name);
  if (found == server.slots.end() || copier == model::SlotCopier::none) return nullptr;
  return found->synced || copier == model::SlotCopier::extension ? &*found : nullptr;
}

}  // namespace

model::Result<LogicalSlots> ask_logical_slots(const Context& context,
                                              const ports::SqlTarget& server) {
  const auto rows = ports::query(context.sql, server, {.text = kLogicalSlots}, context.deadline);
  if (!rows) return std::unexpected(rows.error());
  LogicalSlots found;
  for (const auto& cells : rows->rows) {
    observe::RowReader row(cells);
    found.timeline = static_cast<std::uint32_t>(row.number());
    const model::SlotUse slot{
        .name = row.text(), .active = row.flag(), .failover = row.flag(), .synced = row.flag()};
    if (!slot.name.empty()) found.slots.push_back(slot);
  }
  return found;
}

bool awaits_a_copy(const LogicalSlots& primary, const LogicalSlots& standby,
                   model::SlotCopier copier) {
  const bool by_extension = copier == model::SlotCopier::extension;
  return std::ranges::any_of(primary.slots, [&](const model::SlotUse& slot) {
    const auto* copy = copy_among(standby, slot.name, copier);
    return slot.active && (slot.failover || by_extension) &&
           (copy == nullptr || (by_extension && copy->active));
  });
}

model::Result<void> remember_slots(const Context& context, const LogicalSlots& primary) {
  if (primary.timeline == 0) return {};
  std::vector<std::string> names;
  names.reserve(primary.slots.size());
  for (const auto& slot : primary.slots) names.push_back(slot.name);
  const std::string line = model::to_line({{"timeline", primary.timeline}, {"slots", names}});
  if (const auto there = context.store.read(kLogicalSlotsRecord); there && *there == line)
    return {};
  return context.store.write(kLogicalSlotsRecord, line);
}

// A client may have made its slot anew already. That slot is no copy, and so hides no loss.
model::Result<void> report_lost_slots(const Context& context, const LogicalSlots& own) {
  const auto record = context.store.read(kLogicalSlotsRecord);
  if (!record) return std::unexpected(record.error());
  const auto before = model::parse_json(record->value_or(""));
  if (!before.is_object() || own.timeline == 0 ||
      model::field(before, "timeline", own.timeline) == own.timeline)
    return {};
  std::vector<std::string> lost;
  for (const auto& name : before.value("slots", nlohmann::json::array()))
    if (name.is_string() &&
        copy_among(own, name.get<std::string>(), model::slot_copier(context.cluster)) == nullptr)
      lost.push_back(name.get<std::string>());
  if (lost.empty()) return {};
  const auto names = fmt::format("{}", fmt::join(lost, ", "));
  context.log.error("these logical slots did not survive the change of primary: {}", names);
  Journal(context, "failover").note({{"lost_slots", lost}, {"timeline", own.timeline}});
  end_trouble(context, model::kSlotsTrouble);
  note_trouble(context, model::kSlotsTrouble, {.what = names});
  return {};
}

void forget_old_slot_losses(const Context& context) {
  const auto since = model::parse_moment(trouble_since(context, model::kSlotsTrouble));
  const auto now = model::parse_moment(ports::timestamp(context.deadline.clock()));
  if (since && now && *now - *since > kSlotLossShownSeconds)
    end_trouble(context, model::kSlotsTrouble);
}

}  // namespace pgmahout::act
