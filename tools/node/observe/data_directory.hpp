#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/system_identifier.hpp"
#include "model/wal_position.hpp"
#include "ports/shell.hpp"

namespace pgmahout::observe {

/// What is at the path of a data directory.
enum class DirectoryContent : std::uint8_t {
  absent,
  empty,
  other_files,  ///< files, but no database cluster
  cluster,
  unreadable,  ///< a database cluster whose control file is missing or damaged
};

/// A data directory's state on disk, whether or not a server runs in it.
struct DataDirectory {
  DirectoryContent content = DirectoryContent::absent;
  bool is_mount_point = false;
  bool standby_signal = false;
  std::string damage;                                        ///< if content is unreadable: why
  std::optional<model::SystemIdentifier> system_identifier;  ///< if content is cluster
  std::optional<int> postmaster;                             ///< process id, if a server runs in it
};

/// Inspects the directory. pg_controldata from `binaries` reads the control file.
[[nodiscard]] model::Result<DataDirectory> inspect_directory(ports::Shell& shell,
                                                             const std::string& directory,
                                                             const std::string& binaries,
                                                             const ports::Deadline& deadline);

/// The newest timeline in the names of the WAL and history files; 0 if there are none. A standby
/// has these files as soon as it follows a timeline, but its control file changes only at the next
/// restartpoint.
[[nodiscard]] model::Timeline newest_timeline_in(const std::string& directory);

}  // namespace pgmahout::observe
