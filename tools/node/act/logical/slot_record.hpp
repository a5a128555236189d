#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/logical_slots.hpp"
#include "model/node_report.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// A server's lasting logical slots that can still be read.
struct LogicalSlots {
  std::uint32_t timeline = 0;  ///< 0: it is a standby
  std::vector<model::SlotUse> slots;
  std::vector<model::SlotUse> lost;  ///< these cannot
};

[[nodiscard]] model::Result<LogicalSlots> ask_logical_slots(const Context& context,
                                                            const ports::SqlTarget& server);

/// Whether a slot that is being read has no usable copy on the standby.
[[nodiscard]] bool awaits_a_copy(const LogicalSlots& primary, const LogicalSlots& standby,
                                 model::SlotCopier copier);

/// The slots that this standby must drop: its own from its time as primary, where they block the
/// copy of their name, and the extension's copies of slots that the primary has dropped.
[[nodiscard]] std::vector<std::string> obsolete_slots(const Context& context,
                                                      const LogicalSlots& primary,
                                                      const LogicalSlots& own);

/// Stores the primary's slots on this node, and which of them it has a usable copy of.
[[nodiscard]] model::Result<void> remember_slots(const Context& context,
                                                 const LogicalSlots& primary,
                                                 const LogicalSlots& own);

/// For a node that gets the data of another cluster.
[[nodiscard]] model::Result<void> forget_slots(const Context& context);

/// On a new primary: tells the journal and status which slots of the former one have not arrived.
[[nodiscard]] model::Result<void> report_lost_slots(const Context& context,
                                                    const LogicalSlots& own);

/// Status shows a loss for an hour; the history keeps it.
void forget_old_slot_losses(const Context& context);

}  // namespace pgmahout::act
