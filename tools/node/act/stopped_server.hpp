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

/// Asks another node's agent for the newest timeline in its data directory. A server that is
/// starting cannot tell it. Timeline 0 if the agent does not answer, or is too old for the
/// question.
[[nodiscard]] model::Timeline ask_timeline(const Context& context, const model::Node& node,
                                           ports::Duration patience);

}  // namespace pgmahout::act
