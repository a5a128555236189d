#pragma once

#include <nlohmann/json.hpp>

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Fences a node whose sshd refuses the login: its PostgreSQL runs the agent with that request.
/// Returns once the server refuses connections. The end of its WAL stays unknown. After an error of
/// kind no_answer the server may still run.
[[nodiscard]] model::Result<void> fence_by_sql(const Context& context, const model::Node& node,
                                               nlohmann::json request);

}  // namespace pgmahout::act
