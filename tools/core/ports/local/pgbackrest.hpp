#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ports/backups.hpp"
#include "ports/shell.hpp"

namespace pgmahout::ports::local {

/// The server of this machine and how pgBackRest is run for it.
struct BackupPlace {
  std::string node;     ///< for messages
  std::string options;  ///< file with what is the same for all its commands, secrets in it
  std::string ssh;      ///< program that logs in to the primary
  std::string locks;    ///< directory, made when it is missing
  std::string data_directory;
  std::string socket;  ///< directory of the Unix-domain socket
  std::uint16_t port = 5432;
  std::string superuser;
};

/// What pgBackRest on another node wants to know of this one's server.
struct BackupQuestion {
  std::string about;  ///< "backup": its files; "check": whether it archives
  int process = 0;    ///< which of those that ask side by side

  bool operator==(const BackupQuestion&) const = default;
};

/// Backups by pgBackRest.
class PgBackRest : public Backups {
 public:
  PgBackRest(Shell& shell, BackupPlace place) : shell_(shell), place_(std::move(place)) {}

  [[nodiscard]] model::Result<void> prepare(const model::SystemIdentifier& cluster,
                                            const Deadline& deadline) override;
  [[nodiscard]] model::Result<void> push(const model::SystemIdentifier& cluster,
                                         const std::string& file,
                                         const Deadline& deadline) override;
  [[nodiscard]] model::Result<bool> fetch(const model::SystemIdentifier& cluster,
                                          const std::string& data, const std::string& name,
                                          const std::string& path,
                                          const Deadline& deadline) override;
  [[nodiscard]] model::Result<model::KeptBackups> list(const model::SystemIdentifier& cluster,
                                                       const Deadline& deadline) override;
  [[nodiscard]] model::Result<void> make(const model::SystemIdentifier& cluster,
                                         const BackupOrder& order,
                                         const Deadline& deadline) override;

  [[nodiscard]] model::Result<void> catch_up(const model::SystemIdentifier& cluster,
                                             const Deadline& deadline) override;
  [[nodiscard]] model::Result<std::vector<model::KeptWal>> wal(
      const model::SystemIdentifier& cluster, const Deadline& deadline) override;
  [[nodiscard]] model::Result<std::vector<model::SystemIdentifier>> clusters(
      const Deadline& deadline) override;
  [[nodiscard]] model::Result<std::optional<std::string>> history(
      const model::SystemIdentifier& cluster, model::Timeline timeline,
      const Deadline& deadline) override;
  [[nodiscard]] model::Result<void> restore(const model::SystemIdentifier& cluster,
                                            const RestoreOrder& order,
                                            const Deadline& deadline) override;

  /// What this machine runs when pgBackRest on a standby asks it.
  [[nodiscard]] std::vector<std::string> serving(const model::SystemIdentifier& cluster,
                                                 const BackupQuestion& question) const;

 private:
  [[nodiscard]] model::Result<std::string> info(const model::SystemIdentifier& cluster,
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
  BackupPlace place_;
};

/// Reads what "pgbackrest info --output=json" prints. Kind refused: nothing was ever prepared for
/// the cluster. What it cannot read there is an error with its own words.
[[nodiscard]] model::Result<model::KeptBackups> parse_backup_info(const std::string& text);

/// The WAL files in what "pgbackrest repo-ls --output=json" prints of an archive.
[[nodiscard]] std::vector<model::KeptWal> parse_archive(const std::string& text);

/// The clusters in what "info" prints of all of them, those without a backup left out.
[[nodiscard]] std::vector<model::SystemIdentifier> clusters_in(const std::string& text);

/// The name of the archive's part in the same text that the newest WAL is in, "15-1".
[[nodiscard]] std::string newest_part_in(const std::string& text);

/// The question behind the command that a login wants to run here; nothing when that is another
/// one.
[[nodiscard]] std::optional<BackupQuestion> question_in(std::string_view command);

/// The share in a line like "... backup file base/1/1255 (608KB, 12.34%) checksum ..."; nothing in
/// any other.
[[nodiscard]] std::optional<int> percent_in(std::string_view line);

/// The cause in what pgBackRest says of a failure, in one line, and the way out where it is known.
[[nodiscard]] model::Error explain_failure(const std::string& text);

}  // namespace pgmahout::ports::local
