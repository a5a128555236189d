#pragma once

#include <optional>

#include "model/node_state.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// Asks another node's agent about its stopped server. Nothing if the server runs, if the agent
/// does not answer in time, or if the answer is malformed: a guess could let a second primary up.
[[nodiscard]] std::optional<model::StoppedServer> ask_stopped_server(const Context& context,
                                                                     const model::Node& node,
                                                                     ports::Duration patience);

}  // namespace pgmahout::act
