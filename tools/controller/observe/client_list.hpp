#pragma once

#include <string>
#include <vector>

#include "controller/model/connected_clients.hpp"
#include "model/cluster.hpp"

namespace pgmahout::observe {

/// From what roles/cluster_state/files/list_clients has printed on the nodes of that running
/// cluster. The cluster's own connections are left out.
[[nodiscard]] model::ConnectedClients read_client_lists(const model::Cluster& running,
                                                        const std::vector<std::string>& texts);

}  // namespace pgmahout::observe
