#pragma once

#include "node/act/clone/base_backup.hpp"

namespace pgmahout::act::clone {

/// Like run_base_backup(), but restores the last backup and fetches the later WAL that the primary
/// has already removed. The primary only answers a few queries.
[[nodiscard]] model::Result<std::uint64_t> copy_from_backups(const Context& context,
                                                             const BaseBackup& copy,
                                                             const OnProgress& on_progress);

}  // namespace pgmahout::act::clone
