#pragma once

#include "node/act/backup/private_server.hpp"

namespace pgmahout::act::cluster_restore {

// Restored data that are to be a copy lose all that ties them to their original.

/// Removes every password, and turns every subscription off. Their slots and connections are
/// forgotten too: dropping one would drop the original's slot. The server must run.
[[nodiscard]] model::Result<void> cut_ties(const Context& context, const PrivateServer& server);

/// Marks the data as a copy of `original`, and gives them a system identifier of their own. No node
/// and no repository can take them for the original then. Restarts the server.
[[nodiscard]] model::Result<void> give_identity(const Context& context, PrivateServer& server,
                                                const model::SystemIdentifier& original);

}  // namespace pgmahout::act::cluster_restore
