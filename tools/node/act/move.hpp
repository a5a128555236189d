#pragma once

#include "node/act/context.hpp"

// A node's part in the move to Kubernetes. Its state is in the fences, and each step may run again.
//
// A clean shutdown does not prove that a replica has all WAL: the server also stops if the
// connection breaks. So the stopped primary runs once more, as a standby that can write nothing,
// and the replica reports to that. A replica that has been promoted never reports.
namespace pgmahout::act::move {

/// Stops the primary and holds it down. Error refused: nothing was done.
[[nodiscard]] model::Result<void> stop_primary(const Context& context);

/// On that primary, when all nodes are held: returns the end of WAL once the replica has stored it.
[[nodiscard]] model::Result<std::string> deliver_last_wal(const Context& context);

/// Lifts the move's fence and starts the server. The primary does so only if the replica still
/// follows it, or on the user's word that the replica is gone.
[[nodiscard]] model::Result<void> return_to_service(const Context& context, bool replica_is_gone);

}  // namespace pgmahout::act::move
