#pragma once

#include <string>

#include "model/pgpool_view.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// Makes Pgpool-II search for the primary and recount its nodes, which it does only on an attach or
/// detach. Attaches the primary if it is shown as down; otherwise detaches and reattaches a standby
/// that is shown as up. Errors are logged.
void force_pgpool_rescan(const Context& context, int primary_id, const model::BackendViews& views);

/// Kills the local Pgpool-II so that systemd restarts it, records the reason in the journal, and
/// waits for it to return. Does nothing and returns false
/// - during a failover, when Pgpool-II is merely busy;
/// - while another node's Pgpool-II is restarting, because clients need one that works.
bool kill_and_restart_pgpool(const Context& context, const std::string& reason);

}  // namespace pgmahout::act
