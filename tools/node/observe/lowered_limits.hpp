#pragma once

#include <string>
#include <vector>

#include "ports/sql.hpp"

namespace pgmahout::observe {

/// The parameters that would be lower on the standby after a restart than on its primary, each as
/// "max_connections would be 100, and the primary has 200". A hot standby does not start with lower
/// values (CheckRequiredParameterValues in xlogrecovery.c; "Hot Standby" in the manual).
[[nodiscard]] model::Result<std::vector<std::string>> lower_than_the_primarys(
    ports::Sql& sql, const ports::SqlTarget& standby, const ports::SqlTarget& primary,
    const ports::Deadline& deadline);

}  // namespace pgmahout::observe
