#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "node/act/context.hpp"

namespace pgmahout::act::clone {

/// Location of a tablespace on the primary -> its location in the copy.
using TablespaceMap = std::map<std::string, std::string>;

/// A tablespace of the primary.
struct Tablespace {
  std::string location;      ///< empty: within the data directory
  std::uint64_t bytes = 0;   ///< its size
  std::string own_location;  ///< where this node has had it; empty: nowhere
};

/// The primary's tablespaces. Those inside the data directory are summed up in the first entry.
[[nodiscard]] model::Result<std::vector<Tablespace>> ask_tablespaces(
    const Context& context, const ports::SqlTarget& primary);

/// Where the copy of a tablespace goes: to the same path if it is absent or empty. Otherwise to the
/// first free one of "pgmahout-a" and "pgmahout-b" under it; the old data directory may still use
/// the other. A location that already ends in one of these names stands for its parent.
[[nodiscard]] model::Result<std::string> free_location(const std::string& location);

/// free_location() for every tablespace.
[[nodiscard]] model::Result<TablespaceMap> map_tablespaces(
    const std::vector<Tablespace>& tablespaces);

/// The tablespace locations that this data directory uses.
[[nodiscard]] std::vector<std::string> used_locations(const std::string& data_directory);

/// Removes only PG_<version>_* from a location, because a cluster of another version may share it.
/// Also removes the directory if it is pgmahout-a or pgmahout-b. A missing path is not an error.
[[nodiscard]] model::Result<void> clear_location(const std::string& location, int major_version);

/// Fails (kind failed) if the copy needs more space than is free on any filesystem. WAL written
/// during the copy is not counted, so a copy that barely fits may still fill the disk. It is then
/// cleaned up like any other failure.
[[nodiscard]] model::Result<void> check_space(const std::vector<Tablespace>& tablespaces,
                                              const TablespaceMap& map,
                                              const std::string& data_parent);

/// map_tablespaces() and check_space() for a copy beside that data directory.
[[nodiscard]] model::Result<TablespaceMap> find_room(const std::vector<Tablespace>& tablespaces,
                                                     const std::string& data_directory);

[[nodiscard]] std::uint64_t total_bytes(const std::vector<Tablespace>& tablespaces);

}  // namespace pgmahout::act::clone
