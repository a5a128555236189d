#pragma once

#include <cstdint>
#include <functional>

#include "model/node_report.hpp"
#include "node/act/context.hpp"
#include "node/ports/backups.hpp"

namespace pgmahout::act {

/// Runs a test restore: restores a random moment next to this node's data, compares it with the
/// ledger, checks every table, index and page, and removes it. Records the outcome. Returns an
/// error only if the test could not start or was interrupted.
[[nodiscard]] model::Result<model::TestRestoreNote> try_restore(
    const Context& context, ports::Backups& backups, const model::Node& primary,
    const std::function<void(const std::string&)>& on_step);

/// Runs a test restore if no node has run one since the last time scheduled in the inventory.
void make_due_test_restore(const Context& context, ports::Backups& backups);

// The ledger is a table of timestamps in the database postgres. It shows whether restored data are
// from the requested moment.

/// Adds a row for the current time, if this node is primary and anything was written since the last
/// row.
[[nodiscard]] model::Result<void> write_ledger(const Context& context);

/// Fails unless the restored ledger has the cluster's last row before `moment`, and no later row.
[[nodiscard]] model::Result<void> check_ledger(const Context& context,
                                               const ports::SqlTarget& restored,
                                               std::int64_t moment);

}  // namespace pgmahout::act
