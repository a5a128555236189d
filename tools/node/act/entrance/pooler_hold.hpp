#pragma once

#include <string>
#include <vector>

#include "node/act/context.hpp"

namespace pgmahout::act {

// PgBouncer's own pause has no end, and outlives whoever ordered it. Ours is a lease, which this
// node's guard ends when a new primary serves, and after kPoolerLease at the latest. Only while an
// upgrade has stopped the servers does it last longer.

inline constexpr ports::Duration kPoolerLease{30000};
/// The time that open transactions get. All other clients wait meanwhile.
inline constexpr ports::Duration kTransactionsGrace{2000};

/// A query whose answer differs for each start of any server.
inline constexpr const char* kServerStart = "extract(epoch FROM pg_postmaster_start_time())::text";

/// Pauses this node's PgBouncer until the server of that start is replaced. Returns the process ids
/// of the sessions whose transactions have not ended in time; the pause stays. A PgBouncer that
/// does not run has no clients to hold.
[[nodiscard]] model::Result<std::vector<int>> hold_pooler(const Context& context,
                                                          const std::string& server_start);

/// Ends the pause as soon as any primary serves. Returns whether it is over; if not, the guard goes
/// on trying.
[[nodiscard]] bool release_pooler(const Context& context);

/// Whether our own pause is why it answers no client. A restart would end their sessions.
[[nodiscard]] bool is_pooler_held(const Context& context);

/// The guard's part. It costs a look at two files while there is no pause.
struct PoolerLease {
  const Context& context;

  void poll() const;
};

}  // namespace pgmahout::act
