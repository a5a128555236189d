#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Restarts this node's PostgreSQL, which must be a standby or stopped, and waits until it streams
/// from the primary. Once the server is stopped, only a timeout aborts the start; losing the caller
/// does not.
///
/// Error refused:
/// - the node accepts writes, is fenced, or would not start with its current configuration;
/// - another standby is being restarted, or too few others are streaming.
/// Error incomplete: the server was stopped and is not streaming yet.
[[nodiscard]] model::Result<void> restart_standby(const Context& context,
                                                  const model::Node& primary);

/// Restarts this node's server in the role that it has, for site.yml and apply.yml. Refused if
/// `primary` accepts no writes any more, or if the server would not start again.
[[nodiscard]] model::Result<void> restart_for_playbook(const Context& asked,
                                                       const model::Node& primary);

/// Manager::restart for a server that runs as a service of its own.
[[nodiscard]] model::Result<void> stop_and_start(const Context& context);

/// Restarts the primary as the primary, which keeps its unlogged tables and logical slots.
/// Automatic failover is paused on all nodes meanwhile. That pause ends even if the caller or this
/// host goes away. PgBouncer's clients wait; see with_clients_held().
[[nodiscard]] model::Result<void> restart_in_place(const Context& asked, bool end_transactions);

/// Restarts the local server in the role that it has, and asks it nothing first. A server that
/// does not shut down within seconds is stopped immediately. Returns once it has been started.
[[nodiscard]] model::Result<void> restart_unasked(const Context& context);

/// The same at a person's request, for a server that runs and admits no login. Returns once it
/// does, and at once if it does already. Refused if it is fenced.
[[nodiscard]] model::Result<void> revive(const Context& context);

}  // namespace pgmahout::act
