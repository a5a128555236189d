#pragma once

#include "decide/status/evidence.hpp"

namespace pgmahout::decide {

/// One row of the status table.
[[nodiscard]] model::NodeStatus node_status(const Evidence& evidence, const model::Node& node);

/// The leading cluster manager's view of the nodes, or null if it is unknown.
[[nodiscard]] const model::BackendViews* leading_views(const Evidence& evidence);

}  // namespace pgmahout::decide
