#pragma once

#include "act/here.hpp"

// pgBackRest logs in to read this node's files: from a standby, or from the host of the backups.
namespace pgmahout {

/// Whether it is the one that has logged in.
[[nodiscard]] bool pgbackrest_asks();

/// Becomes the program that reads them, with our own options and none of those that were asked for.
/// Returns only with an error.
[[nodiscard]] model::Result<void> answer_pgbackrest(const act::HereOptions& options,
                                                    spdlog::logger& log);

}  // namespace pgmahout
