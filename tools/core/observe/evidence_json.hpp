#pragma once

#include <nlohmann/json.hpp>

#include "model/node_evidence.hpp"

namespace pgmahout::observe {

/// A node's evidence for a diagnosis, as its agent sends it.
[[nodiscard]] nlohmann::json evidence_to_json(const model::NodeEvidence& evidence);

/// Reads what evidence_to_json() wrote. Errors: failed, if a field is missing or has the wrong
/// type, which means that the agent is of another version.
[[nodiscard]] model::Result<model::NodeEvidence> evidence_from_json(const nlohmann::json& document);

}  // namespace pgmahout::observe
