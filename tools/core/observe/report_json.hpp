#pragma once

#include <nlohmann/json.hpp>

#include "model/node_report.hpp"

namespace pgmahout::observe {

/// The agent's answer to "observe", for a running and for a stopped server.
[[nodiscard]] nlohmann::json server_to_json(const model::ServerState& state);
[[nodiscard]] nlohmann::json server_to_json(const model::StoppedServer& server);

/// Reads either into `server` or `stopped` of a node without a name.
[[nodiscard]] model::Result<model::NodeState> server_from_json(const nlohmann::json& document);

/// A node's status report, as its agent sends it. It holds no secret.
[[nodiscard]] nlohmann::json report_to_json(const model::NodeReport& report);

/// Reads what report_to_json() wrote. Errors: failed, if a field is missing or has the wrong type,
/// which means that the agent is of another version.
[[nodiscard]] model::Result<model::NodeReport> report_from_json(const nlohmann::json& document);

/// Pgpool-II's view of the nodes, to and from the JSON that an agent sends.
[[nodiscard]] nlohmann::json views_to_json(const model::BackendViews& beliefs);
[[nodiscard]] model::Result<model::BackendViews> views_from_json(const nlohmann::json& document);

}  // namespace pgmahout::observe
