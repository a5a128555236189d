#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "node/ports/backups.hpp"
#include "ports/shell.hpp"

namespace pgmahout::ports::local {

/// The server of this machine and how pgBackRest is run for it.
struct PgBackRestSetup {
  std::string node;     ///< for messages
  std::string options;  ///< configuration file for all commands; contains secrets
  std::string ssh;      ///< program that logs in to the primary
  std::string locks;    ///< directory, created if missing
  std::string data_directory;
  std::string socket;  ///< directory of the Unix-domain socket
  std::uint16_t port = 5432;
  std::string superuser;
  std::string backup_database;  ///< where a backup holds its advisory lock; empty: postgres
};

/// A request of pgBackRest on another node to this node's server or repository.
struct RemoteBackupRequest {
  std::string about;       ///< "backup": its files; "check": whether it archives
  int process = 0;         ///< number of the parallel process that asks
  bool is_second = false;  ///< it names the second repository's options, and gets that one's locks
  bool is_for_repository = false;  ///< `about` is then a command on the repository's files
  std::string stanza;

  bool operator==(const RemoteBackupRequest&) const = default;
};

/// Backups by pgBackRest.
class PgBackRest : public Backups {
 public:
  PgBackRest(Shell& shell, PgBackRestSetup place) : shell_(shell), place_(std::move(place)) {}

  [[nodiscard]] model::Result<void> prepare(const model::SystemIdentifier& cluster,
                                            const Deadline& deadline) override;
  [[nodiscard]] model::Result<void> push(const model::SystemIdentifier& cluster,
                                         const std::string& file,
                                         const Deadline& deadline) override;
  [[nodiscard]] model::Result<bool> fetch(const model::SystemIdentifier& cluster,
                                          const std::string& data, const std::string& name,
                                          const std::string& path,
                                          const Deadline& deadline) override;
  [[nodiscard]] model::Result<model::StoredBackups> list(const model::SystemIdentifier& cluster,
                                                         const Deadline& deadline) override;
  [[nodiscard]] model::Result<void> make(const model::SystemIdentifier& cluster,
                                         const BackupOrder& order,
                                         const Deadline& deadline) override;

  [[nodiscard]] model::Result<void> catch_up(const model::SystemIdentifier& cluster,
                                             const Deadline& deadline) override;
  [[nodiscard]] std::size_t push_together(const model::SystemIdentifier& cluster,
                                          const std::string& directory,
                                          std::span<const std::string> names,
                                          const OnPushed& on_pushed,
                                          const Deadline& deadline) override;
  [[nodiscard]] model::Result<WalListing> wal(const model::SystemIdentifier& cluster,
                                              model::Lsn since, const Deadline& deadline) override;
  [[nodiscard]] model::Result<std::vector<model::StoredCluster>> clusters(
      const Deadline& deadline) override;
  [[nodiscard]] model::Result<std::map<std::string, Arrivals>> arrivals(
      const Deadline& deadline) override;
  [[nodiscard]] model::Result<std::optional<std::string>> read(
      const model::SystemIdentifier& cluster, const std::string& name,
      const Deadline& deadline) override;
  [[nodiscard]] model::Result<void> restore(const model::SystemIdentifier& cluster,
                                            const RestoreOrder& order,
                                            const Deadline& deadline) override;

  /// The command that serves a request of pgBackRest on a standby.
  [[nodiscard]] std::vector<std::string> serving(const model::SystemIdentifier& cluster,
                                                 const RemoteBackupRequest& question) const;

  /// The same for the repository in that directory. The other node encrypts.
  [[nodiscard]] std::vector<std::string> serving_repository(
      const std::string& directory, const RemoteBackupRequest& question) const;

  /// Removes all but so many full backups, with what depends on them.
  [[nodiscard]] model::Result<void> expire(const model::SystemIdentifier& cluster, std::size_t kept,
                                           const Deadline& deadline) const;
  /// Ends this host's running backup.
  [[nodiscard]] model::Result<void> interrupt(const model::SystemIdentifier& cluster,
                                              const Deadline& deadline) const;
  /// Allows commands again, should interrupt() have been killed.
  [[nodiscard]] model::Result<void> allow(const model::SystemIdentifier& cluster,
                                          const Deadline& deadline) const;

  /// The names of the files below that folder of the repository, relative to it.
  [[nodiscard]] model::Result<std::set<std::string>> names_below(const std::string& folder,
                                                                 const Deadline& deadline) const;
  /// Whether the passphrase opens that stanza of the repository in a directory of this host.
  [[nodiscard]] bool can_read(const std::string& directory, const std::string& stanza,
                              const Deadline& deadline) const;
  /// Copies a file of another repository with the same passphrase, as it is.
  [[nodiscard]] model::Result<void> put(const std::string& file, const std::string& name,
                                        const Deadline& deadline) const;
  /// Removes a file or a folder of the repository, if it is there.
  [[nodiscard]] model::Result<void> remove(const std::string& path, const Deadline& deadline) const;

 private:
  [[nodiscard]] bool has_same_wal(const model::SystemIdentifier& cluster,
                                  const std::filesystem::path& file, const Deadline& deadline);
  [[nodiscard]] model::Result<std::string> info(const model::SystemIdentifier& cluster,
                                                const Deadline& deadline);
  [[nodiscard]] model::Result<std::string> archive_of(const model::SystemIdentifier& cluster,
                                                      const Deadline& deadline);
  [[nodiscard]] model::Result<std::string> files_in(const std::string& path, bool recurse,
                                                    const Deadline& deadline) const;
  [[nodiscard]] model::Result<std::vector<std::string>> listings_of(const std::string& archive,
                                                                    model::Lsn since,
                                                                    const Deadline& deadline) const;
  [[nodiscard]] std::vector<std::string> command(const model::SystemIdentifier& cluster) const;
  [[nodiscard]] Command backup_here(const model::SystemIdentifier& cluster,
                                    const BackupOrder& order) const;
  [[nodiscard]] Command backup_by_host(const model::SystemIdentifier& cluster,
                                       const BackupOrder& order, const std::string& options) const;
  [[nodiscard]] std::vector<std::string> own_server() const;
  [[nodiscard]] std::vector<std::string> primary_of(const model::Node& primary) const;
  [[nodiscard]] model::Result<ShellResult> run(const Command& command,
                                               const Deadline& deadline) const;
  [[nodiscard]] model::Result<ShellResult> judge(model::Result<ShellResult> result,
                                                 const Command& command) const;

  Shell& shell_;
  PgBackRestSetup place_;
  /// By stanza, the archive's id in the last "info". Each "info" costs several round trips.
  std::map<std::string, std::string> archives_;
};

/// Parses "pgbackrest info --output=json". Kind refused: the repository was never initialised for
/// the cluster. If pgBackRest cannot read the repository, the error carries its message.
[[nodiscard]] model::Result<model::StoredBackups> parse_backup_info(const std::string& text);

/// The WAL files in the output of "pgbackrest repo-ls --output=json" for an archive.
[[nodiscard]] std::vector<model::ArchivedWal> parse_archive(const std::string& text);

/// The clusters that have a backup, from the output of "info" for all stanzas.
[[nodiscard]] std::vector<model::StoredCluster> clusters_in(const std::string& text);

/// When the last of the files in the output of "repo-ls" arrived.
[[nodiscard]] Arrivals arrivals_in(const std::string& text);

/// The directories in the output of "repo-ls", sorted.
[[nodiscard]] std::vector<std::string> folders_in(const std::string& text);

/// The id of the newest archive in the output of "info", e.g. "15-1".
[[nodiscard]] std::string newest_part_in(const std::string& text);

/// Parses the command of an SSH login as a pgBackRest request; nullopt for any other command.
[[nodiscard]] std::optional<RemoteBackupRequest> question_in(std::string_view command);

/// Adds the file of a line like "... backup file base/1/1255 (608KB, 12.34%) checksum ...". False
/// for other lines.
[[nodiscard]] bool add_file_in(std::string_view line, BackupProgress& progress);

/// How many files pgBackRest sends or fetches at a time. Most of their time is the store's latency.
inline constexpr int kWalProcesses = 8;

/// explain_failure() says this if two hosts cannot talk to each other.
inline constexpr const char* kOtherVersion = "the hosts have different versions of pgBackRest";

/// A one-line cause from pgBackRest's error output, with a remedy if one is known.
[[nodiscard]] model::Error explain_failure(const std::string& text);

}  // namespace pgmahout::ports::local
