#pragma once

#include <functional>

#include "model/error.hpp"

namespace pgmahout::ports::local {

/// Calls `start` on a thread that cannot connect to anything, not even to a Unix-domain socket.
/// Programs that it starts inherit that for good; they can still accept local connections.
[[nodiscard]] model::Result<void> without_network(
    const std::function<model::Result<void>()>& start);

}  // namespace pgmahout::ports::local
