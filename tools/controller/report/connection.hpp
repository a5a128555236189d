#pragma once

#include "model/bootstrap.hpp"
#include "model/cluster.hpp"

namespace pgmahout::report {

/// Connection strings through the entrance, for the inventory's first user and database, or else
/// the superuser and the database postgres. Passwords are masked or omitted. The timers let clients
/// notice that the host at the entrance has lost power.
[[nodiscard]] model::ConnectionText connection_text(const model::Cluster& cluster,
                                                    const model::ClientTimers& timers);

/// The strings by driver, with the reason for each part.
[[nodiscard]] std::string connection_lines(const model::ConnectionText& connection);

}  // namespace pgmahout::report
