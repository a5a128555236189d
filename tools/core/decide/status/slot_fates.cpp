#include "decide/status/slot_fates.hpp"

#include <algorithm>

#include "model/logical_slots.hpp"

namespace pgmahout::decide {

namespace {

using model::SlotCopier;

// A slot of the same name may be left from the standby's own time as primary. The extension takes
// such a slot over, and holds a new copy until that is usable.
bool has_usable_copy(const model::ServerReport& standby, const std::string& name,
                     SlotCopier copier) {
  const auto copy = std::ranges::find(standby.slots, name, &model::SlotUse::name);
  return copy != standby.slots.end() && copy->wal_status != "lost" && copy->synced &&
         (copier == SlotCopier::postgresql || !copy->logical || !copy->active);
}

std::string without_copier(const model::Cluster& cluster) {
  auto wanting = cluster;
  wanting.postgresql.logical_slots = true;
  return model::slot_copier(wanting) == SlotCopier::none
             ? "before PostgreSQL 17 only pg_failover_slots copies it, a package of pgdg"
             : "pgmahout_logical_slots is off";
}

std::string obstacle_for(const Evidence& evidence, const model::SlotUse& slot,
                         const model::Node* successor) {
  const auto copier = model::slot_copier(evidence.cluster);
  if (slot.wal_status == "lost") return "it has lost WAL or rows that it needs";
  if (slot.logical && copier == SlotCopier::none) return without_copier(evidence.cluster);
  if (slot.logical && copier == SlotCopier::postgresql && !slot.failover)
    return "it was made without failover";
  const auto standbys = evidence.nodes_where([&](const Evidence&, const model::Node& node) {
    return &node != evidence.primary && node.may_lead() && evidence.server(node) != nullptr &&
           (successor == nullptr || &node == successor);
  });
  if (standbys.empty()) return "no standby that may have a copy answers";
  auto lacking = standbys;
  std::erase_if(lacking, [&](const std::string& name) {
    return has_usable_copy(*evidence.server(*evidence.cluster.find(name)), slot.name, copier);
  });
  if (lacking.empty()) return "";
  return listed(lacking, "has", "have") + " no usable copy yet" +
         (slot.active ? "" : ", and none is made until its client reads");
}

}  // namespace

std::vector<model::SlotFate> slot_fates(const Evidence& evidence, const model::Node* successor) {
  std::vector<model::SlotFate> fates;
  const auto* primary = evidence.primary == nullptr ? nullptr : evidence.server(*evidence.primary);
  if (primary == nullptr) return fates;
  for (const auto& slot : primary->slots)
    if (slot.logical || model::is_slot_of_other_program(evidence.cluster, slot.name))
      fates.push_back({slot, obstacle_for(evidence, slot, successor)});
  return fates;
}

std::string title_of(const model::SlotUse& slot) {
  return (slot.logical ? "logical slot " : "physical slot ") + slot.name;
}

}  // namespace pgmahout::decide
