#include "model/logical_slots.hpp"

#include <algorithm>

#include "model/lower_case.hpp"

namespace pgmahout::model {

// Only pgdg has a package of the extension. With another source, the user preloads it.
SlotCopier slot_copier(const Cluster& cluster) {
  const auto& postgresql = cluster.postgresql;
  if (!postgresql.logical_slots) return SlotCopier::none;
  if (postgresql.version.major_number >= kFirstThatCopiesSlots) return SlotCopier::postgresql;
  const bool is_there =
      cluster.repository == Repository::pgdg ||
      with_lower_case_names(postgresql.settings)["shared_preload_libraries"].contains(
          kSlotExtension);
  return is_there ? SlotCopier::extension : SlotCopier::none;
}

bool decodes_wal(const Cluster& cluster) {
  return cluster.postgresql.logical_slots ||
         lower_case(with_lower_case_names(cluster.postgresql.settings)["wal_level"]) == "logical";
}

bool is_slot_of_other_program(const Cluster& cluster, const std::string& name) {
  return !name.starts_with("pgmahout_upgrade") &&
         !std::ranges::contains(cluster.nodes, name, &Node::slot_name);
}

}  // namespace pgmahout::model
