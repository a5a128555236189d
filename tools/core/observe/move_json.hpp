#pragma once

#include <nlohmann/json.hpp>

#include "model/error.hpp"
#include "model/kubernetes.hpp"

namespace pgmahout::observe {

[[nodiscard]] nlohmann::json source_to_json(const model::MoveSource& source);

/// Errors: that of the answer; failed, if the agent is of another version.
[[nodiscard]] model::Result<model::MoveSource> source_from_json(
    const model::Result<nlohmann::json>& answer);

}  // namespace pgmahout::observe
