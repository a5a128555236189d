#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/backup.hpp"
#include "model/cluster.hpp"
#include "model/error.hpp"
#include "model/system_identifier.hpp"
#include "ports/clock.hpp"

namespace pgmahout::ports {

/// A backup that is to be made on this machine.
struct BackupOrder {
  model::BackupKind kind = model::BackupKind::full;
  const model::Node* primary = nullptr;  ///< null: this machine's own server
  std::function<void(int percent)> on_progress = [](int) {};
};

/// Data that are to be brought back on this machine.
struct RestoreOrder {
  std::string directory;
  /// The directory is that of this machine's own server, which is stopped: what is there and equal
  /// stays, all else is replaced, tablespaces included. Otherwise it is new or empty.
  bool in_place = false;
  int processes = 0;  ///< that copy side by side; 0: as many as for a backup
  /// Set for the data of a standby, which has no target and never asks the backups: where each
  /// tablespace goes, by its oid.
  std::optional<std::map<std::string, std::string>> tablespaces_of_standby;
  std::string backup;        ///< the label of the one that they are made of
  model::Timeline timeline;  ///< that is followed up to the target
  model::RestoreTarget target;
  std::function<void(int percent)> on_progress = [](int) {};
};

/// The place outside of the nodes where backups and archived WAL are kept. Those of a cluster are
/// found by its data's identifier, so that one that was made anew never meets what an old one left.
class Backups {
 public:
  virtual ~Backups() = default;

  /// Makes what has to be there before the first file comes. Done before, it proves that we can
  /// still read it. The server of this machine runs.
  [[nodiscard]] virtual model::Result<void> prepare(const model::SystemIdentifier& cluster,
                                                    const Deadline& deadline) = 0;
  /// Brings a finished WAL file, a history or a label there. The same file twice is no error.
  [[nodiscard]] virtual model::Result<void> push(const model::SystemIdentifier& cluster,
                                                 const std::string& file,
                                                 const Deadline& deadline) = 0;
  /// Brings one WAL file back to that path, for the data in that directory. False: it is not there.
  [[nodiscard]] virtual model::Result<bool> fetch(const model::SystemIdentifier& cluster,
                                                  const std::string& data, const std::string& name,
                                                  const std::string& path,
                                                  const Deadline& deadline) = 0;
  [[nodiscard]] virtual model::Result<model::KeptBackups> list(
      const model::SystemIdentifier& cluster, const Deadline& deadline) = 0;
  /// Returns when the backup is whole and the WAL that it needs is there, too.
  [[nodiscard]] virtual model::Result<void> make(const model::SystemIdentifier& cluster,
                                                 const BackupOrder& order,
                                                 const Deadline& deadline) = 0;
  /// Has the server of this machine, a primary, finish its present WAL file, and returns when that
  /// has come to the backups.
  [[nodiscard]] virtual model::Result<void> catch_up(const model::SystemIdentifier& cluster,
                                                     const Deadline& deadline) = 0;
  /// All WAL files that are there, in no order.
  [[nodiscard]] virtual model::Result<std::vector<model::KeptWal>> wal(
      const model::SystemIdentifier& cluster, const Deadline& deadline) = 0;
  /// Every cluster that has a backup there.
  [[nodiscard]] virtual model::Result<std::vector<model::SystemIdentifier>> clusters(
      const Deadline& deadline) = 0;
  /// The content of that timeline's history file; nothing when there is none.
  [[nodiscard]] virtual model::Result<std::optional<std::string>> history(
      const model::SystemIdentifier& cluster, model::Timeline timeline,
      const Deadline& deadline) = 0;
  /// Brings the files back. Unless it is a standby, a server that is started with them replays up
  /// to the target and accepts writes then; it archives nothing.
  [[nodiscard]] virtual model::Result<void> restore(const model::SystemIdentifier& cluster,
                                                    const RestoreOrder& order,
                                                    const Deadline& deadline) = 0;
};

}  // namespace pgmahout::ports
