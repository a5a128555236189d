#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Runs CHECKPOINT on that node's server, for as long as it moves.
[[nodiscard]] model::Result<void> checkpoint(const Context& context, const model::Node& node);

/// Waits until the primary's control file has its current timeline, forcing a checkpoint if needed.
/// For minutes after a promotion it has the old one. pg_rewind would then find nothing to do, and
/// pgBackRest would refuse to make a backup.
[[nodiscard]] model::Result<void> await_checkpoint(const Context& context,
                                                   const model::Node& primary);

}  // namespace pgmahout::act
