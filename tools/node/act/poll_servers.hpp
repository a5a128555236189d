#pragma once

#include <set>

#include "model/node_state.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// Queries the servers of all nodes in parallel, this one included. Waits up to `patience` for an
/// unreachable host, but only kLostHostTimeout for the nodes in `silent`.
[[nodiscard]] model::Observation poll_servers(const Context& context,
                                              ports::Duration patience = ports::Duration{2000},
                                              const std::set<int>& silent = {});

}  // namespace pgmahout::act
