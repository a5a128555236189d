#pragma once

#include <nlohmann/json.hpp>

#include "model/cluster_history.hpp"

namespace pgmahout::observe {

/// Reads the answer to the agent's operation "history" (node/agent/operations/operations.hpp).
/// Errors: failed, if a field is missing or has the wrong type, which means that the agent is of
/// another version. An unreadable journal line or history file is only counted.
[[nodiscard]] model::Result<model::NodeHistory> history_from_json(const nlohmann::json& answer,
                                                                  const std::string& node);

}  // namespace pgmahout::observe
