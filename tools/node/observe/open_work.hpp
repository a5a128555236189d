#pragma once

#include <string>
#include <vector>

#include "ports/sql.hpp"

namespace pgmahout::observe {

/// The clients' long work that a stop of this server would end, whichever port they use. One line
/// for each of the oldest, without the statement, which may hold secrets.
[[nodiscard]] model::Result<std::vector<std::string>> ask_open_work(
    ports::Sql& sql, const ports::SqlTarget& server, const ports::Deadline& deadline);

}  // namespace pgmahout::observe
