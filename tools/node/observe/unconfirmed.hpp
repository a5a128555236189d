#pragma once

#include <string>
#include <vector>

#include "ports/sql.hpp"

namespace pgmahout::observe {

/// The roles and databases whose commits wait for no standby, by their own or the server's
/// synchronous_commit: "role app". A session that sets it for itself cannot be seen.
[[nodiscard]] model::Result<std::vector<std::string>> ask_unconfirmed(
    ports::SqlSession& session, const ports::Deadline& deadline);

}  // namespace pgmahout::observe
