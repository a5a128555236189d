#include "node/act/logical/slot_record.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "model/json.hpp"
#include "model/moment.hpp"
#include "node/act/journal.hpp"
#include "node/act/troubles.hpp"
#include "node/observe/server_report.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act {

namespace {

constexpr const char* kLogicalSlotsRecord = "logical_slots.json";
constexpr std::int64_t kSlotLossShownSeconds = 3600;

// One row at least, for the timeline. Servers before 17 lack the column failover.
constexpr const char* kLogicalSlots = R"(
  SELECT CASE WHEN NOT pg_is_in_recovery()
              THEN ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::bigint END,
         slot_name, active, (to_jsonb(s) -> 'failover')::bool, {}, wal_status = 'lost'
    FROM (SELECT) AS always
    LEFT JOIN pg_replication_slots s
      ON slot_type = 'logical' AND NOT temporary
   ORDER BY slot_name)";

const model::SlotUse* copy_among(const LogicalSlots& server, const std::string& name,
                                 model::SlotCopier copier) {
  const auto found = std::ranges::find(server.slots, name, &model::SlotUse::name);
  if (found == server.slots.end() || copier == model::SlotCopier::none) return nullptr;
  return found->synced ? &*found : nullptr;
}

nlohmann::json stored_slots(const Context& context) {
  const auto record = model::parse_json(
      context.store.read(kLogicalSlotsRecord).value_or(std::nullopt).value_or(""));
  return record.is_object() ? record : nlohmann::json::object();
}

bool lists_slot(const nlohmann::json& record, const char* list, const std::string& name) {
  return record.contains(list) && std::ranges::contains(record.at(list), nlohmann::json(name));
}

}  // namespace

model::Result<LogicalSlots> ask_logical_slots(const Context& context,
                                              const ports::SqlTarget& server) {
  const auto rows =
      ports::query(context.sql, server, {.text = fmt::format(kLogicalSlots, observe::kIsSynced)},
                   context.deadline);
  if (!rows) return std::unexpected(rows.error());
  LogicalSlots found;
  for (const auto& cells : rows->rows) {
    observe::RowReader row(cells);
    found.timeline = static_cast<std::uint32_t>(row.number());
    const model::SlotUse slot{
        .name = row.text(), .active = row.flag(), .failover = row.flag(), .synced = row.flag()};
    if (!slot.name.empty()) (row.flag() ? found.lost : found.slots).push_back(slot);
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

std::vector<std::string> obsolete_slots(const Context& context, const LogicalSlots& primary,
                                        const LogicalSlots& own) {
  const auto copier = model::slot_copier(context.cluster);
  const auto before = stored_slots(context);
  std::vector<std::string> names;
  auto all = own.slots;
  all.append_range(own.lost);
  for (const auto& slot : all) {
    const auto theirs = std::ranges::find(primary.slots, slot.name, &model::SlotUse::name);
    const bool is_on_primary = theirs != primary.slots.end();
    // PostgreSQL ends its whole round of copying at a slot of the same name.
    const bool blocks_copy = copier == model::SlotCopier::postgresql && is_on_primary &&
                             (slot.failover || theirs->failover) && !slot.synced;
    const bool was_dropped = copier == model::SlotCopier::extension && !is_on_primary &&
                             lists_slot(before, "slots", slot.name) &&
                             model::field(before, "timeline", 0U) == primary.timeline;
    if (primary.timeline != 0 && ((blocks_copy && !slot.active) || was_dropped))
      names.push_back(slot.name);
  }
  return names;
}

// The extension holds a new copy until that is usable, and later for a moment in each round.
model::Result<void> remember_slots(const Context& context, const LogicalSlots& primary,
                                   const LogicalSlots& own) {
  if (primary.timeline == 0) return {};
  const auto before = stored_slots(context);
  std::vector<std::string> names;
  std::vector<std::string> copied;
  for (const auto& slot : primary.slots) {
    names.push_back(slot.name);
    const auto* copy = copy_among(own, slot.name, model::slot_copier(context.cluster));
    if (copy != nullptr && (!copy->active || lists_slot(before, "copied", slot.name)))
      copied.push_back(slot.name);
  }
  const std::string line =
      model::to_line({{"timeline", primary.timeline}, {"slots", names}, {"copied", copied}});
  if (const auto there = context.store.read(kLogicalSlotsRecord); there && *there == line)
    return {};
  return context.store.write(kLogicalSlotsRecord, line);
}

model::Result<void> forget_slots(const Context& context) {
  return context.store.remove(kLogicalSlotsRecord);
}

// A client may have made its slot anew already. PostgreSQL marks its copies, and the record knows
// those of the extension, so that hides no loss.
model::Result<void> report_lost_slots(const Context& context, const LogicalSlots& own) {
  const auto before = stored_slots(context);
  if (own.timeline == 0 || model::field(before, "timeline", own.timeline) == own.timeline)
    return {};
  const auto copier = model::slot_copier(context.cluster);
  const auto has_arrived = [&](const std::string& name) {
    return copy_among(own, name, copier) != nullptr &&
           (copier == model::SlotCopier::postgresql || lists_slot(before, "copied", name));
  };
  std::vector<std::string> lost;
  for (const auto& name : before.value("slots", nlohmann::json::array()))
    if (name.is_string() && !has_arrived(name.get<std::string>()))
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
