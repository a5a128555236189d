#pragma once

#include <string_view>
#include <vector>

#include "controller/model/client_login.hpp"
#include "model/bootstrap.hpp"
#include "model/cluster.hpp"

namespace pgmahout::report {

/// Connection strings for the usual login. Passwords are masked or omitted. The timers let clients
/// notice that the host at the endpoint has lost power.
[[nodiscard]] model::ConnectionText connection_text(const model::Cluster& cluster,
                                                    const model::ClientTimers& timers);

/// The names that connection_string() takes.
[[nodiscard]] std::vector<std::string> driver_names();

/// The login in that driver's syntax. Fails if the driver cannot use the cluster's endpoint.
[[nodiscard]] model::Result<std::string> connection_string(std::string_view driver,
                                                           const model::Cluster& cluster,
                                                           const model::ClientLogin& login,
                                                           const model::ClientTimers& timers);

/// The strings by driver, with the reason for each part.
[[nodiscard]] std::string connection_lines(const model::ConnectionText& connection);

}  // namespace pgmahout::report
