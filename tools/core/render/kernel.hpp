#pragma once

#include "model/cluster.hpp"

namespace pgmahout::render {

/// The sysctl settings rendered for every node: TCP retransmissions and keepalives, and the groups
/// that may ping.
[[nodiscard]] model::Parameters kernel_parameters(const model::Cluster& cluster);

}  // namespace pgmahout::render
