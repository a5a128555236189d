#pragma once

#include <thread>

#include "controller/agent/reach.hpp"

namespace pgmahout::agent {

/// Holds the restore lock on that node while the result lives, to prevent concurrent restores. The
/// lock is released however this process exits. Kind refused: another restore holds it.
[[nodiscard]] model::Result<std::jthread> take_restore_lock(const Reach& reach,
                                                            const model::Node& node,
                                                            const ports::Deadline& deadline);

}  // namespace pgmahout::agent
