#pragma once

#include "node/act/rejoin/facts.hpp"

namespace pgmahout::act::rejoin {

/// Runs pg_rewind on this stopped and fenced node, discarding what the primary does not have. On
/// return the data directory is that of a standby not yet started, except for the settings that
/// name its primary. The caller's timeout does not interrupt it, because an aborted rewind costs a
/// full clone. Errors: failed (nothing was changed); incomplete (the directory is half rewound and
/// only a clone helps).
[[nodiscard]] model::Result<void> rewind(const Context& context, const model::Node& primary,
                                         const Sight& sight, const Lost& lost);

/// Waits until the primary's control file has its current timeline, forcing a checkpoint if needed.
/// pg_rewind reads the timeline there, and right after a promotion would find nothing to do.
[[nodiscard]] model::Result<void> await_checkpoint(const Context& context,
                                                   const model::Node& primary);

}  // namespace pgmahout::act::rejoin
