#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/system_identifier.hpp"
#include "model/wal_file.hpp"
#include "model/wal_position.hpp"

namespace pgmahout::model {

/// Records in a node's state directory: the last backup it has seen, and its last test restore.
inline constexpr const char* kBackupRecord = "backup.json";
inline constexpr const char* kTestRestoreRecord = "trial.json";

/// How the journal says that a change of primary was a restore. The moment follows.
inline constexpr std::string_view kWentBackTo = "the cluster went back to ";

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

  /// The earliest time to which it can be restored. `ended` lacks the fraction of its second.
  [[nodiscard]] std::int64_t first_moment() const { return ended + 1; }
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

  /// Whether it is a restore point of which only the WAL can tell.
  [[nodiscard]] bool lacks_position() const { return by == By::name && !marked; }
  bool operator==(const RestoreTarget&) const = default;
};

/// All backups in the repository, oldest first.
using StoredBackups = std::vector<StoredBackup>;

/// A WAL file in the repository, or the saved beginning of one (node/decide/backup/wal_reach.hpp).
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

/// How far the repository's WAL goes along a timeline history.
struct WalReach {
  Lsn end;
  std::int64_t came = 0;  ///< when the last of it arrived, in seconds since 1970
  std::string beginning;  ///< the name of the unfinished file in which it ends; empty: none

  bool operator==(const WalReach&) const = default;
};

/// The backups and WAL gaps of one cluster along one timeline history.
struct BackupSurvey {
  StoredBackups backups;  ///< including those on other branches
  TimelineHistory history;
  Timeline newest;  ///< the highest timeline in the archive
  BackupHoles holes;
  WalReach reach;
  std::uint64_t segment_bytes = kUsualSegmentBytes;
  Lsn since;  ///< gaps before it were not looked for
};

/// Where a node's WAL ends.
struct WalEnd {
  SystemIdentifier cluster;
  WalPosition position;
};

/// One of the clusters in a repository. Times are seconds since 1970.
struct StoredCluster {
  SystemIdentifier identifier;
  int major_version = 0;
  std::uint64_t bytes = 0;       ///< of its data at the last backup
  std::int64_t last_backup = 0;  ///< 0: there is none
  std::int64_t last_write = 0;   ///< when its last WAL arrived
  std::string nodes;             ///< for people; empty: unknown
  bool is_empty = false;         ///< it never had a table

  bool operator==(const StoredCluster&) const = default;
};

}  // namespace pgmahout::model
