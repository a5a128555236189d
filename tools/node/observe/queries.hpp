#pragma once

#include <nlohmann/json.hpp>

#include "model/cluster.hpp"
#include "ports/sql.hpp"

namespace pgmahout::observe {

/// The server's load, as docs/schemas/queries.json has it: the heaviest statements, the
/// sessions that wait for a lock, and the oldest transactions. The statements of the cluster's own
/// roles are left out. So is whatever looks like a password.
[[nodiscard]] model::Result<nlohmann::json> ask_queries(ports::Sql& sql,
                                                        const ports::SqlTarget& target,
                                                        const model::Cluster& cluster,
                                                        const ports::Deadline& deadline);

}  // namespace pgmahout::observe
