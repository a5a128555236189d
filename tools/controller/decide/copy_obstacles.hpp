#pragma once

#include "model/cluster.hpp"
#include "model/error.hpp"

namespace pgmahout::decide {

/// Why CloudNativePG could not run a physical copy of that primary; empty if it could.
[[nodiscard]] model::Errors copy_obstacles(const model::Cluster& cluster,
                                           const model::MoveSource& source);

}  // namespace pgmahout::decide
