#pragma once

#include <cstdint>
#include <string_view>

#include "model/node_state.hpp"

namespace pgmahout::decide {

/// What to do with a finished WAL file that is queued for the backups.
enum class WalFate : std::uint8_t {
  push,
  wait,     ///< not yet known whether the file is part of the cluster's history
  discard,  ///< the file is on an abandoned branch, or is an unfinished segment
};

/// Decides from the current state of this node's server. WAL from outside the cluster's history
/// must not reach the backups, because a restore would follow it. `is_accepted`: the server is the
/// cluster's primary or its standby, not a second primary promoted by hand.
[[nodiscard]] WalFate fate_of(std::string_view file, const model::ServerState& server,
                              bool is_accepted, std::uint64_t segment_bytes);

}  // namespace pgmahout::decide
