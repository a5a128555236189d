#pragma once

#include <nlohmann/json.hpp>

#include "model/cluster.hpp"
#include "model/error.hpp"

namespace pgmahout::model {

/// The cluster description on the nodes, /etc/pgmahout/cluster.json. It holds no secrets: the tools
/// read passwords from the node's password files, and user-defined settings that may contain a
/// secret are masked.
[[nodiscard]] nlohmann::json to_json(const Cluster& cluster);

/// The cluster that to_json() described; secrets are empty. Errors: invalid.
[[nodiscard]] Result<Cluster> from_json(const nlohmann::json& json);

}  // namespace pgmahout::model
