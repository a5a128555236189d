#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "node/act/clone/tablespaces.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act::clone {

/// Progress of a copy in bytes. The total is an estimate, because the primary keeps writing.
struct Progress {
  std::uint64_t bytes = 0;
  std::uint64_t total = 0;
};

using OnProgress = std::function<void(const Progress&)>;

/// The parameters of one base backup.
struct BaseBackup {
  const model::Node& primary;
  std::string directory;  ///< the destination; must be absent or empty
  std::string max_rate;
  TablespaceMap tablespaces;
  std::string slot;  ///< empty: the node's own
  std::string wal;   ///< where pg_wal leads; empty: it is no link
};

/// The command line of pg_basebackup.
[[nodiscard]] std::vector<std::string> base_backup_argv(const Context& context,
                                                        const BaseBackup& backup);

/// Parses a line of pg_basebackup --progress, e.g. " 23053/30901 kB (74%), 0/1 tablespace". Empty
/// for any other line.
[[nodiscard]] std::optional<Progress> parse_progress(std::string_view line);

/// Runs pg_basebackup and returns the bytes copied.
[[nodiscard]] model::Result<std::uint64_t> run_base_backup(const Context& context,
                                                           const BaseBackup& backup,
                                                           const OnProgress& on_progress);

}  // namespace pgmahout::act::clone
