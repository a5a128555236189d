#pragma once

#include <map>
#include <string>
#include <vector>

#include "node/act/context.hpp"

// A node keeps its WAL and its tablespaces on the disks where they are, whatever replaces its data.
// Old and new data exist side by side for a while. So the new WAL goes to a folder pgmahout-a,
// pgmahout-b, ... below the directory of the old, and moves up once it is alone there.

namespace pgmahout::act {

/// Where the links of this node's data directory lead.
struct OwnPlaces {
  std::string wal;                                 ///< empty: inside the data directory
  std::map<std::string, std::string> tablespaces;  ///< by oid
};

/// A record stands in for data that are gone, or not made yet. The inventory's directory for the
/// WAL wins.
[[nodiscard]] OwnPlaces own_places(const Context& context);

/// Empty if pg_wal is no link there.
[[nodiscard]] std::string wal_link_in(const std::string& data_directory);

/// A directory for the WAL of new data, which is absent or empty. Empty: inside those data.
[[nodiscard]] model::Result<std::string> free_wal_place(const Context& context);

/// Removes that link, and the WAL behind it unless the data in `in_use` have the same. Files of
/// other programs stay.
[[nodiscard]] model::Result<void> remove_linked_wal(const std::string& data_directory,
                                                    const std::string& in_use = "");

/// Moves the WAL of the stopped server to where it belongs. It may be interrupted at any point.
[[nodiscard]] model::Result<void> arrange_wal(const Context& context);

/// Whether the WAL has yet to move to the inventory's directory.
[[nodiscard]] bool is_wal_elsewhere(const Context& context);

/// The directories on the WAL's disk that hold the WAL of other data than the node's present ones.
[[nodiscard]] std::vector<std::string> other_wal(const Context& context);

/// The same for the directories beside its tablespaces. They take the place of the next copy.
[[nodiscard]] std::vector<std::string> other_tablespaces(const Context& context);

}  // namespace pgmahout::act
