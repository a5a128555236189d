#pragma once

#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/backup.hpp"
#include "model/cluster.hpp"
#include "model/error.hpp"
#include "model/system_identifier.hpp"
#include "ports/clock.hpp"

namespace pgmahout::ports {

/// How far a backup or a restore has come with its files.
struct BackupProgress {
  int percent = 0;
  std::uint64_t bytes = 0;
  std::uint64_t total = 0;  ///< a guess; 0: none yet
};

using OnBackupProgress = std::function<void(const BackupProgress&)>;

using OnPushed = std::function<void(const std::string& name)>;

/// A request for a backup on this host.
struct BackupOrder {
  model::BackupKind kind = model::BackupKind::full;
  const model::Node* primary = nullptr;  ///< null: this machine's own server
  OnBackupProgress on_progress = [](const BackupProgress&) {};
};

/// A request for a restore on this host.
struct RestoreOrder {
  std::string directory;
  /// True: the directory belongs to this host's stopped server. Identical files are kept and all
  /// others replaced, including tablespaces. False: the directory is new or empty.
  bool in_place = false;
  int processes = 0;     ///< parallel copy processes; 0: as many as for a backup
  std::string wal_link;  ///< where pg_wal points; empty: it is no link
  /// In place: where this host has its tablespaces, by OID. The backup may lack some of them.
  std::map<std::string, std::string> own_tablespaces;
  /// The location of each tablespace, by OID. Set only to restore a standby, which has no recovery
  /// target and never fetches WAL from the repository.
  std::optional<std::map<std::string, std::string>> tablespaces_of_standby;
  std::string backup;        ///< label of the backup to restore
  model::Timeline timeline;  ///< that is followed up to the target
  model::RestoreTarget target;
  OnBackupProgress on_progress = [](const BackupProgress&) {};
};

/// Archived WAL files and saved beginnings, unsorted.
struct WalListing {
  std::vector<model::ArchivedWal> files;
  bool is_whole = true;
};

/// When a cluster's files last arrived in the repository, in seconds since 1970.
struct Arrivals {
  std::int64_t of_wal = 0;
  std::int64_t of_any = 0;
};

/// The repository for backups and archived WAL, outside the nodes. It is keyed by system
/// identifier, so that a recreated cluster never sees the files of its predecessor.
class Backups {
 public:
  virtual ~Backups() = default;

  /// Initialises the repository for the cluster. If that was done before, checks that it is still
  /// readable. The local server must be running.
  [[nodiscard]] virtual model::Result<void> prepare(const model::SystemIdentifier& cluster,
                                                    const Deadline& deadline) = 0;
  /// Archives a completed WAL file; pushing its records twice is no error. Any other file replaces
  /// the one of its name.
  [[nodiscard]] virtual model::Result<void> push(const model::SystemIdentifier& cluster,
                                                 const std::string& file,
                                                 const Deadline& deadline) = 0;
  /// Archives WAL segments of one directory, several at a time. Tells each of the first that is
  /// archived, and returns how many they are; push() tells what is wrong with the next. Later ones
  /// may be archived too.
  [[nodiscard]] virtual std::size_t push_together(const model::SystemIdentifier& cluster,
                                                  const std::string& directory,
                                                  std::span<const std::string> names,
                                                  const OnPushed& on_pushed,
                                                  const Deadline& deadline) = 0;
  /// Restores one WAL file to `path`, for the data directory `data`. False: it is not archived.
  [[nodiscard]] virtual model::Result<bool> fetch(const model::SystemIdentifier& cluster,
                                                  const std::string& data, const std::string& name,
                                                  const std::string& path,
                                                  const Deadline& deadline) = 0;
  [[nodiscard]] virtual model::Result<model::StoredBackups> list(
      const model::SystemIdentifier& cluster, const Deadline& deadline) = 0;
  /// Returns when the backup is complete and the WAL that it needs is archived.
  [[nodiscard]] virtual model::Result<void> make(const model::SystemIdentifier& cluster,
                                                 const BackupOrder& order,
                                                 const Deadline& deadline) = 0;
  /// Makes the local primary switch its WAL file, and returns when that file is archived.
  [[nodiscard]] virtual model::Result<void> catch_up(const model::SystemIdentifier& cluster,
                                                     const Deadline& deadline) = 0;
  /// A small archive is listed whole. Of a large one: the WAL of all timelines from `since` on, and
  /// the last of the newest timeline.
  [[nodiscard]] virtual model::Result<WalListing> wal(const model::SystemIdentifier& cluster,
                                                      model::Lsn since,
                                                      const Deadline& deadline) = 0;
  /// Every cluster that has a backup in the repository, with what its backups tell.
  [[nodiscard]] virtual model::Result<std::vector<model::StoredCluster>> clusters(
      const Deadline& deadline) = 0;

  /// By system identifier. It needs no passphrase, so it also sees the clusters of other owners.
  [[nodiscard]] virtual model::Result<std::map<std::string, Arrivals>> arrivals(
      const Deadline& deadline) = 0;
  /// The content of a pushed file that is no WAL, such as a history; nothing when there is none.
  [[nodiscard]] virtual model::Result<std::optional<std::string>> read(
      const model::SystemIdentifier& cluster, const std::string& name,
      const Deadline& deadline) = 0;
  /// Restores the files. Except for a standby, a server started on them replays up to the target
  /// and then accepts writes, with archiving off.
  [[nodiscard]] virtual model::Result<void> restore(const model::SystemIdentifier& cluster,
                                                    const RestoreOrder& order,
                                                    const Deadline& deadline) = 0;
};

}  // namespace pgmahout::ports
