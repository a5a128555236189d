#pragma once

#include <string>
#include <vector>

#include "act/clone/tablespaces.hpp"

namespace pgmahout::act::clone {

/// Fails (kind failed) if the copy needs more space than is free on any filesystem. WAL written
/// during the copy is not counted, so a copy that barely fits may still fill the disk. It is then
/// cleaned up like any other failure.
[[nodiscard]] model::Result<void> check_space(const std::vector<Tablespace>& tablespaces,
                                              const TablespaceMap& map,
                                              const std::string& data_parent);

}  // namespace pgmahout::act::clone
