#pragma once

#include <nlohmann/json.hpp>

#include "model/inspection.hpp"

namespace pgmahout::observe {

/// A node's inspection, as its agent sends it. It holds no secret.
[[nodiscard]] nlohmann::json inspection_to_json(const model::NodeInspection& node);

/// Reads what inspection_to_json() wrote. Errors: failed, if a field is missing or has the wrong
/// type, which means that the agent is of another version.
[[nodiscard]] model::Result<model::NodeInspection> inspection_from_json(
    const nlohmann::json& document);

/// The same for the facts alone.
[[nodiscard]] nlohmann::json facts_to_json(const model::Facts& facts);
[[nodiscard]] model::Result<model::Facts> facts_from_json(const nlohmann::json& document);

}  // namespace pgmahout::observe
