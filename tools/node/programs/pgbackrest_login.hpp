#pragma once

#include "node/act/process/local_node.hpp"

// pgBackRest logs in to read this node's files, from a standby or from the backup host.
namespace pgmahout {

/// Whether this SSH login comes from pgBackRest.
[[nodiscard]] bool pgbackrest_asks();

/// Executes pgbackrest to serve the files, with pgmahout's own options instead of the requested
/// ones. Returns only on error.
[[nodiscard]] model::Result<void> answer_pgbackrest(act::LocalNodeOptions options,
                                                    spdlog::logger& log);

}  // namespace pgmahout
