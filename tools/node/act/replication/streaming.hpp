#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Whether the primary reports that standby as streaming (matched by application_name and address).
[[nodiscard]] bool streams_to(const Context& context, const model::Node& standby,
                              const model::Node& primary);

/// Waits until the standby streams, or until a delayed one replays what it has. Gives up early,
/// with error failed, if it makes no progress.
[[nodiscard]] model::Result<void> wait_until_streaming(const Context& context,
                                                       const model::Node& standby,
                                                       const model::Node& primary);

}  // namespace pgmahout::act
