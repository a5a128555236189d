#pragma once

#include <functional>

#include "act/context.hpp"
#include "model/node_report.hpp"
#include "ports/backups.hpp"

namespace pgmahout::act {

/// Proves the backups: brings the data of some moment back beside this node's own, holds them to
/// the ledger, has PostgreSQL check every table, index and page, and throws them away again. How it
/// ended is noted. An error: the trial did not begin, or was told to stop.
[[nodiscard]] model::Result<model::TrialNote> try_restore(
    const Context& context, ports::Backups& backups, const model::Node& primary,
    const std::function<void(const std::string&)>& on_step);

/// The same when it is due: no node has made one since the last moment that the inventory names.
void make_due_trial(const Context& context, ports::Backups& backups);

}  // namespace pgmahout::act
