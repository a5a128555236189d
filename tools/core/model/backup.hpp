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

/// Names of the records in a node's state directory: the last backup that it has seen, and the last
/// trial restore that it has made.
inline constexpr const char* kBackupRecord = "backup.json";
inline constexpr const char* kTrialRecord = "trial.json";

/// What a backup holds.
enum class BackupKind : std::uint8_t {
  full,         ///< everything
  difference,   ///< the files that have changed since the last full one
  incremental,  ///< those that have changed since the last one of any kind
};

/// "full", "diff", "incr", as pgBackRest calls them.
inline constexpr std::array<std::string_view, 3> kBackupKinds{"full", "diff", "incr"};

/// One backup that is whole.
struct KeptBackup {
  std::string label;
  BackupKind kind = BackupKind::full;
  std::int64_t began = 0;  ///< seconds since 1970
  std::int64_t ended = 0;
  Lsn begin;                       ///< of the WAL that it needs
  WalPosition end;                 ///< of that WAL: no restore with it ends before
  std::uint64_t bytes = 0;         ///< of the data
  std::uint64_t stored_bytes = 0;  ///< that it takes itself, compressed
  bool damaged = false;            ///< some pages had wrong checksums
  std::uint64_t segment_bytes = kUsualSegmentBytes;  ///< of a WAL file, by the name of its first

  bool operator==(const KeptBackup&) const = default;
};

/// The moment that data are brought back to.
struct RestoreTarget {
  enum class By : std::uint8_t {
    latest,  ///< the last that is there
    time,    ///< with its zone
    name,    ///< that was marked
    lsn,
  };
  By by = By::latest;
  std::string text;
  std::optional<Lsn> marked;  ///< where a name lies; nothing: nobody knows, or it is no name

  bool operator==(const RestoreTarget&) const = default;
};

/// All that are there, the oldest first.
using KeptBackups = std::vector<KeptBackup>;

/// A WAL file among the backups.
struct KeptWal {
  std::string name;       ///< as PostgreSQL calls it
  std::int64_t came = 0;  ///< seconds since 1970
};

/// A time that one cannot go back to, for WAL of it is missing; seconds since 1970.
struct BackupHole {
  std::int64_t from = 0;
  std::int64_t to = 0;  ///< 0: it lasts still
  Lsn begin;            ///< where the WAL before it ends
  Lsn end;              ///< of the next backup behind it

  [[nodiscard]] bool is_open() const { return to == 0; }
  bool operator==(const BackupHole&) const = default;
};

using BackupHoles = std::vector<BackupHole>;

/// The backups and holes of one cluster, along one way through its timelines.
struct BackupSurvey {
  KeptBackups backups;  ///< also those beside that way
  TimelineHistory way;
  Timeline newest;  ///< that any WAL there is of
  BackupHoles holes;
};

}  // namespace pgmahout::model
