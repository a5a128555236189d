#pragma once

#include <cstdint>

#include "model/cluster.hpp"

namespace pgmahout::model {

inline constexpr int kFirstThatCopiesSlots = 17;

/// The means by which the primary's logical slots reach the standbys.
enum class SlotCopier : std::uint8_t {
  none,
  postgresql,  ///< from 17 on, for slots that were made with failover
  extension,   ///< pg_failover_slots, for all slots
};

inline constexpr const char* kSlotExtension = "pg_failover_slots";

/// A file of each node, which postgresql.conf includes. It names the standbys that must have a
/// change before a subscriber gets it. During an upgrade a node has both files.
[[nodiscard]] inline const char* awaited_standbys_record(SlotCopier copier) {
  return copier == SlotCopier::extension ? "awaited_by_extension.conf" : "awaited_standbys.conf";
}

[[nodiscard]] SlotCopier slot_copier(const Cluster& cluster);

/// Whether the servers can have logical slots at all.
[[nodiscard]] bool decodes_wal(const Cluster& cluster);

/// Whether a slot of that name is neither a node's nor an upgrade's.
[[nodiscard]] bool is_slot_of_other_program(const Cluster& cluster, const std::string& name);

}  // namespace pgmahout::model
