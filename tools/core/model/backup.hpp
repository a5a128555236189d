#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/wal_file.hpp"
#include "model/wal_position.hpp"

namespace pgmahout::model {

/// Records in a node's state directory: the last backup it has seen, and its last test restore.
inline constexpr const char* kBackupRecord = "backup.json";
inline constexpr const char* kTrialRecord = "trial.json";

/// What a backup holds.
enum class BackupKind : std::uint8_t {
  full,         ///< everything
  difference,   ///< the files changed since the last full backup
  incremental,  ///< the files changed since the last backup of any kind
};

/// "full", "diff", "incr", as pgBackRest calls them.
inline constexpr std::array<std::string_view, 3> kBackupKinds{"full", "diff", "incr"};

/// A completed backup.
struct StoredBackup {
  std::string label;
  BackupKind kind = BackupKind::full;
  std::int64_t began = 0;  ///< seconds since 1970
  std::int64_t ended = 0;
  Lsn begin;                       ///< start of the WAL that it needs
  WalPosition end;                 ///< end of that WAL: the earliest restore target
  std::uint64_t bytes = 0;         ///< of the data
  std::uint64_t stored_bytes = 0;  ///< its own compressed size in the repository
  bool damaged = false;            ///< some pages had wrong checksums
  std::uint64_t segment_bytes = kUsualSegmentBytes;  ///< size of a WAL file, derived from its first

  bool operator==(const StoredBackup&) const = default;
};

/// The recovery target of a restore.
struct RestoreTarget {
  enum class By : std::uint8_t {
    latest,  ///< the end of the archived WAL
    time,    ///< a timestamp with its time zone
    name,    ///< a named restore point
    lsn,
  };
  By by = By::latest;
  std::string text;
  std::optional<Lsn> marked;  ///< LSN of the restore point; nullopt: unknown, or not by name

  bool operator==(const RestoreTarget&) const = default;
};

/// All backups in the repository, oldest first.
using StoredBackups = std::vector<StoredBackup>;

/// A WAL file in the repository.
struct ArchivedWal {
  std::string name;       ///< as PostgreSQL calls it
  std::int64_t came = 0;  ///< when it was archived, in seconds since 1970
};

/// A period that cannot be restored to because its WAL is missing. Seconds since 1970.
struct BackupHole {
  std::int64_t from = 0;
  std::int64_t to = 0;  ///< 0: the gap is still open
  Lsn begin;            ///< where the WAL before it ends
  Lsn end;              ///< of the first backup after the gap

  [[nodiscard]] bool is_open() const { return to == 0; }
  bool operator==(const BackupHole&) const = default;
};

using BackupHoles = std::vector<BackupHole>;

/// The backups and WAL gaps of one cluster along one timeline history.
struct BackupSurvey {
  StoredBackups backups;  ///< including those on other branches
  TimelineHistory history;
  Timeline newest;  ///< the highest timeline in the archive
  BackupHoles holes;
};

}  // namespace pgmahout::model
