#pragma once

#include "controller/model/connected_clients.hpp"
#include "model/cluster.hpp"
#include "model/error.hpp"

namespace pgmahout::act {

/// Kind refused: some of these clients could log in at the running cluster, and not at the wanted
/// one. The error names them, and the lines of the inventory that would keep them.
[[nodiscard]] model::Result<void> check_clients_stay(const model::Cluster& running,
                                                     const model::Cluster& wanted,
                                                     const model::ConnectedClients& connected);

}  // namespace pgmahout::act
