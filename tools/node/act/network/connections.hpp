#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Kills every TCP connection between this machine and that node's address. Pgpool-II reads from
/// its backends without a timeout or keepalives (connect_inet_domain_socket_by_port), so a read
/// from a host that has just lost power hangs forever. The streaming replication check holds a lock
/// meanwhile that every failover needs. Requires CONFIG_INET_DIAG_DESTROY, which distribution
/// kernels have.
[[nodiscard]] model::Result<void> end_connections(const Context& context, const model::Node& node);

}  // namespace pgmahout::act
