#pragma once

#include <string>

#include "model/node_state.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// Fences a node that went back in time. It returns only as a new copy.
[[nodiscard]] model::Result<void> fence_as_outdated(const Context& context,
                                                    const std::string& reason);

/// Does that to the running local primary, if the observation shows a standby with more of its WAL.
/// A snapshot that includes the memory passes no gate.
void stop_if_gone_back(const Context& context, const model::Observation& seen);

}  // namespace pgmahout::act
