#pragma once

#include "act/context.hpp"
#include "act/rejoin/look.hpp"

namespace pgmahout::act::rejoin {

/// Whether the primary has thrown away WAL that this node would need next. False when nobody can
/// tell.
[[nodiscard]] bool wal_is_gone(const Context& context, const model::Node& primary,
                               const decide::RejoinFacts& facts);

/// Fetches that WAL from the backups, if there are any. Where they do not help, the node does not
/// stream, and is copied as without them.
void fetch_wal_to_follow(const Context& context, const model::Node& primary,
                         const decide::RejoinFacts& facts);

/// Fetches the file of this node's own WAL that pg_rewind misses in its complaint, all behind it,
/// and so many before it. Whether another try is worth it.
[[nodiscard]] bool fetch_wal_to_rewind(const Context& context, const model::Node& primary,
                                       const Sight& sight, const std::string& complaint,
                                       std::uint64_t older);

}  // namespace pgmahout::act::rejoin
