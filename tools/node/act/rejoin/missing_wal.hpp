#pragma once

#include "node/act/context.hpp"
#include "node/act/rejoin/rejoin_state.hpp"

namespace pgmahout::act::rejoin {

/// Whether the primary has removed WAL that this node needs next. False if unknown.
[[nodiscard]] bool wal_is_gone(const Context& context, const model::Node& primary,
                               const decide::RejoinFacts& facts);

/// Fetches that WAL from the backups, if there are any. If that fails, the node does not stream and
/// is cloned, as it would be without backups.
void fetch_wal_to_follow(const Context& context, const model::Node& primary,
                         const decide::RejoinFacts& facts);

/// Fetches this node's own WAL from the backups: the missing file that pg_rewind's error
/// (`complaint`) names, all later files, and `older` earlier ones. Returns whether a retry is
/// worthwhile.
[[nodiscard]] bool fetch_wal_to_rewind(const Context& context, const model::Node& primary,
                                       const RejoinState& observed, const std::string& complaint,
                                       std::uint64_t older);

}  // namespace pgmahout::act::rejoin
