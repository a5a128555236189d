#pragma once

#include <thread>

#include "agent/reach.hpp"

namespace pgmahout::agent {

/// Keeps others from restoring the cluster while the result lives, by a lock on that node. The lock
/// goes with this process, however it ends. Kind refused: somebody else has it.
[[nodiscard]] model::Result<std::jthread> take_restore_turn(const Reach& reach,
                                                            const model::Node& node,
                                                            const ports::Deadline& deadline);

}  // namespace pgmahout::agent
