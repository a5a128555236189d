#include "decide/status/slot_findings.hpp"

#include <fmt/format.h>

#include "decide/status/slot_fates.hpp"
#include "model/logical_slots.hpp"

namespace pgmahout::decide {

namespace {

// Empty if it holds no rows back.
std::string rows_kept_by(const model::SlotUse& slot) {
  std::string text;
  if (slot.xmin_age)
    text += fmt::format(", and in all tables the dead rows of {} transactions", *slot.xmin_age);
  if (slot.catalog_xmin_age)
    text += fmt::format(", and in the catalogs the dead rows of {} transactions",
                        *slot.catalog_xmin_age);
  return text.empty() ? "" : text + ", which VACUUM can neither remove nor freeze";
}

bool keeps_much(const model::SlotUse& slot) {
  constexpr std::int64_t kMuchWal = std::int64_t{1} << 30U;
  constexpr std::int64_t kManyTransactions = 10'000'000;
  return slot.retained_bytes >= kMuchWal ||
         std::max(slot.xmin_age, slot.catalog_xmin_age) >= kManyTransactions;
}

}  // namespace

std::string whole_mebibytes(std::int64_t bytes) {
  return std::to_string(bytes / (std::int64_t{1} << 20U)) + " MiB";
}

void add_slot_of_node(const Evidence& evidence, const model::Node& node, Findings& findings) {
  const auto* slot = evidence.slot(node);
  const std::string its_slot = "its slot " + node.slot_name + " on " + evidence.primary->name;
  if (slot == nullptr) {
    findings.add("slot.missing", node.name, its_slot + " is missing");
  } else if (slot->wal_status == "lost") {
    findings.add("slot.lost", node.name, its_slot + " has lost WAL that it needs");
  } else if (!slot->active && !(node.is_delayed() && evidence.is_in_place(node))) {
    auto& finding =
        findings.add("slot.inactive", node.name,
                     its_slot + " keeps " + whole_mebibytes(slot->retained_bytes.value_or(0)) +
                         " of WAL for it" + rows_kept_by(*slot));
    finding.next += "; beyond max_slot_wal_keep_size (" +
                    evidence.cluster.postgresql.max_slot_wal_keep_size +
                    ") it must be copied again";
  }
}

void add_unused_slots(const Evidence& evidence, Findings& findings) {
  const auto& originals = evidence.server(*evidence.primary)->slots;
  for (const model::Node& node : evidence.cluster.nodes) {
    const auto* server = evidence.server(node);
    if (server == nullptr) continue;
    for (const auto& slot : server->slots) {
      if (slot.active || !model::is_slot_of_other_program(evidence.cluster, slot.name) ||
          (&node != evidence.primary &&
           std::ranges::contains(originals, slot.name, &model::SlotUse::name)))
        continue;
      auto& finding = findings.add(
          "slot.unused", node.name,
          fmt::format("nobody uses the {}: it keeps {} of WAL{}", title_of(slot),
                      whole_mebibytes(slot.retained_bytes.value_or(0)), rows_kept_by(slot)));
      if (keeps_much(slot)) finding.severity = model::Severity::warning;
    }
  }
}

}  // namespace pgmahout::decide
