#pragma once

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "controller/model/machine_facts.hpp"
#include "controller/model/site_facts.hpp"

// Reads the JSON that the roles send with a question. Every function throws nlohmann's exception if
// a part has the wrong type.

namespace pgmahout::observe {

/// A number that Ansible may have turned into text; 0 if it is missing or no number.
[[nodiscard]] std::int64_t number_from_ansible(const nlohmann::json& object, const char* name);

/// The nodes, each with its name and the result of the module pgmahout_probe.
[[nodiscard]] std::vector<model::ProbedNode> probed_nodes(const nlohmann::json& nodes);

/// One machine, from Ansible's facts and the same probe. See roles/preflight.
[[nodiscard]] model::MachineProbe probed_machine(const nlohmann::json& machine);

/// The link-layer address in a line of "ip neigh"; empty if no machine answered.
[[nodiscard]] std::string neighbour_in(const std::string& line);

/// The nodes, each with its name and the parameters that wait for a restart.
[[nodiscard]] std::vector<model::PendingRestart> pending_restarts(const nlohmann::json& nodes);

}  // namespace pgmahout::observe
