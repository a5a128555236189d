#pragma once

#include <cstdint>

#include "act/context.hpp"

// The ledger is a table of moments in the database postgres. Restored data show by it that they
// are of the moment that was asked for.
namespace pgmahout::act {

/// Enters the present moment, if this node is primary and anything was written since the last.
[[nodiscard]] model::Result<void> write_ledger(const Context& context);

/// Fails unless that server's ledger has what the cluster's had at that moment, and nothing later.
[[nodiscard]] model::Result<void> check_ledger(const Context& context,
                                               const ports::SqlTarget& restored,
                                               std::int64_t moment);

}  // namespace pgmahout::act
