#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/system_identifier.hpp"
#include "model/wal_position.hpp"
#include "ports/shell.hpp"

namespace pgmahout::observe {

/// The entries that PostgreSQL, Patroni and pgmahout make in a data directory. Logs are the user's.
// clang-format off
inline constexpr auto kEntriesOfData = std::to_array<std::string_view>({
    "PG_VERSION", "backup_label", "backup_label.old", "backup_manifest", "base",
    "current_logfiles", "global", "patroni.conf.backup", "patroni.dynamic.json", "pg_commit_ts",
    "pg_dynshmem", "pg_hba.conf", "pg_hba.conf.backup", "pg_ident.conf", "pg_ident.conf.backup",
    "pg_logical", "pg_multixact", "pg_notify", "pg_replslot", "pg_serial", "pg_snapshots",
    "pg_stat", "pg_stat_tmp", "pg_subtrans", "pg_tblspc", "pg_twophase", "pg_wal", "pg_xact",
    "pgmahout_suspect_relations", "pgpool_remote_start", "pgsql_tmp.pg_wal", "pgsql_tmp.pgmahout",
    "postgresql.auto.conf", "postgresql.conf", "postmaster.opts", "postmaster.pid", "promote",
    "recovery.signal", "recovery_1st_stage", "standby.signal", "tablespace_map",
    "tablespace_map.old",});
// clang-format on

/// What is at the path of a data directory.
enum class DirectoryContent : std::uint8_t {
  absent,
  empty,        ///< or it has only small files that a server or pgmahout has left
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
