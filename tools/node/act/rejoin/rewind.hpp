#pragma once

#include "node/act/rejoin/rejoin_state.hpp"

namespace pgmahout::act::rejoin {

/// Runs pg_rewind on this stopped and fenced node, discarding what the primary does not have. On
/// return the data directory is that of a standby not yet started, except for the settings that
/// name its primary. The caller's timeout does not interrupt it, because an aborted rewind costs a
/// full clone. Errors: failed (nothing was changed); incomplete (the directory is half rewound and
/// only a clone helps).
[[nodiscard]] model::Result<void> rewind(const Context& context, const model::Node& primary,
                                         const RejoinState& observed, const Lost& lost);

/// Lets a crashed primary recover without admitting anybody, and leaves it with standby.signal.
/// That file is away meanwhile, so the caller must keep any other start out.
[[nodiscard]] model::Result<void> recover_from_crash(const Context& context);

}  // namespace pgmahout::act::rejoin
