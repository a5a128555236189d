#pragma once

#include "act/clone/base_backup.hpp"

namespace pgmahout::act::clone {

/// As run_base_backup(), but the data come from the last backup, with the WAL since that the
/// primary does not have any more. The primary is asked a few questions only.
[[nodiscard]] model::Result<std::uint64_t> copy_from_backups(const Context& context,
                                                             const BaseBackup& copy,
                                                             const OnProgress& on_progress);

}  // namespace pgmahout::act::clone
