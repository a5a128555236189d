#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Whether the primary reports that standby as streaming (matched by application_name and address).
[[nodiscard]] bool streams_to(const Context& context, const model::Node& standby,
                              const model::Node& primary);

/// Starts this node's server, which follows that primary, and keeps its slot alive meanwhile.
[[nodiscard]] model::Result<void> start_standby_of(const Context& context,
                                                   const model::Node& primary);

/// Waits until the standby streams, or until a delayed one replays what it has. Gives up early,
/// with error failed, if it makes no progress or streams from another node. This node's own slot is
/// kept alive meanwhile.
[[nodiscard]] model::Result<void> wait_until_streaming(const Context& context,
                                                       const model::Node& standby,
                                                       const model::Node& primary);

}  // namespace pgmahout::act
