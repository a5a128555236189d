#pragma once

#include <string>

#include "model/cluster.hpp"

namespace pgmahout::act {

/// A condition in SQL: whether pg_hba.conf admits a new session of PgBouncer for the role `asked`
/// in the database `here`. It is true where only the server can tell.
[[nodiscard]] std::string passes_access_rules(const model::Cluster& cluster);

}  // namespace pgmahout::act
