#pragma once

#include <optional>
#include <string>
#include <vector>

namespace pgmahout::decide {

/// A standby that streams from this primary.
struct StreamingStandby {
  std::string slot;
  bool confirms = false;  ///< synchronous_standby_names has it
};

/// The slots of the standbys that must have a change before a subscriber gets it; nothing: keep
/// the present ones. PostgreSQL waits for all that are named, so a lost standby must leave the
/// list. But the list never gets shorter than the `confirmations` that a commit needs now. So a
/// subscriber gets only changes that every failover keeps.
[[nodiscard]] inline std::optional<std::vector<std::string>> awaited_standbys(
    const std::vector<StreamingStandby>& streaming, int confirmations) {
  std::vector<std::string> slots;
  for (const auto& standby : streaming)
    if (standby.confirms || confirmations == 0) slots.push_back(standby.slot);
  if (std::ssize(slots) < confirmations) return std::nullopt;
  return slots;
}

}  // namespace pgmahout::decide
