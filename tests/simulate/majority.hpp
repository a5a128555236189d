#pragma once

#include "node/act/manager.hpp"

namespace pgmahout::simulate {

/// A tiny cluster manager with no program of its own: of a majority of hosts that reach each other,
/// the first one leads. It shows that the gate, the guard, the failover and the repair need nothing
/// of Pgpool-II.
[[nodiscard]] const act::Manager& majority_manager();

}  // namespace pgmahout::simulate
