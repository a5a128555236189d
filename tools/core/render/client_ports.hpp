#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "model/cluster.hpp"

namespace pgmahout::render {

/// The client ports, each with the networks that may reach it beside the nodes. A port is left out
/// if its rules admit everybody or a host's name.
[[nodiscard]] std::map<std::uint16_t, std::vector<std::string>> networks_by_client_port(
    const model::Cluster& cluster);

}  // namespace pgmahout::render
