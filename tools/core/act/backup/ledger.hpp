#pragma once

#include <cstdint>

#include "act/context.hpp"

// The ledger is a table of timestamps in the database postgres. It shows whether restored data are
// from the requested moment.
namespace pgmahout::act {

/// Adds a row for the current time, if this node is primary and anything was written since the last
/// row.
[[nodiscard]] model::Result<void> write_ledger(const Context& context);

/// Fails unless the restored ledger has the cluster's last row before `moment`, and no later row.
[[nodiscard]] model::Result<void> check_ledger(const Context& context,
                                               const ports::SqlTarget& restored,
                                               std::int64_t moment);

}  // namespace pgmahout::act
