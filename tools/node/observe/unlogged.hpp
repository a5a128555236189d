#pragma once

#include <string>
#include <vector>

#include "ports/sql.hpp"

namespace pgmahout::observe {

/// The unlogged tables with rows, one line a database: "app: cache, sessions". A standby has
/// none of their rows. A database that cannot be asked gets a line that says so.
[[nodiscard]] model::Result<std::vector<std::string>> ask_unlogged(ports::Sql& sql,
                                                                   const ports::SqlTarget& server,
                                                                   const ports::Deadline& deadline);

}  // namespace pgmahout::observe
