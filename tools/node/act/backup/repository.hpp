#pragma once

#include <optional>

#include "decide/backup/choice.hpp"
#include "model/system_identifier.hpp"
#include "node/act/context.hpp"
#include "node/ports/backups.hpp"
#include "node/ports/local/pgbackrest.hpp"

namespace pgmahout::act {

/// This node's client for the backup repository, or for the one of that file of options.
[[nodiscard]] ports::local::PgBackRest backups_of(const Context& context,
                                                  const std::string& options = "");

/// The system identifier of this node's data, which selects its backups. The server need not run.
[[nodiscard]] model::Result<model::SystemIdentifier> data_identifier(const Context& context);

struct SurveyOrder {
  /// The default is the newest, but none above the cluster's `own`: a higher one was written by
  /// somebody else.
  std::optional<model::Timeline> timeline;
  std::optional<model::Timeline> own;
  /// A large archive is listed only from the backup that a restore to this target begins with.
  model::RestoreTarget target;
  /// Or only from here, if an earlier survey has seen that timeline whole up to there.
  std::optional<model::WalPosition> checked;
  bool lists_all = false;  ///< or from the oldest backup on
};

/// Lists that cluster's backups, and the WAL gaps along a timeline.
[[nodiscard]] model::Result<model::BackupSurvey> survey(const Context& context,
                                                        ports::Backups& backups,
                                                        const model::SystemIdentifier& cluster,
                                                        const SurveyOrder& order = {});

/// survey() for this node's cluster, with the last gap that earlier ones have found. Records the
/// result for the status.
[[nodiscard]] model::Result<model::BackupSurvey> survey_own(const Context& context,
                                                            ports::Backups& backups,
                                                            bool lists_all = false);

/// Only the backups, which needs no list of WAL.
[[nodiscard]] model::Result<model::StoredBackups> list_own(const Context& context,
                                                           ports::Backups& backups);

/// The timeline of that node's server, if it is the primary or streams.
[[nodiscard]] std::optional<model::Timeline> running_timeline(const Context& context,
                                                              const model::Node* node);

/// A WAL file, or the saved beginning of one.
struct WantedWal {
  std::string name;
  std::uint64_t segment_bytes = 0;
  std::string data;       ///< a data directory of its cluster
  std::string directory;  ///< gets it whole, under PostgreSQL's name
};

/// False: the repository does not have it.
[[nodiscard]] model::Result<bool> fetch_wal(const Context& context, ports::Backups& backups,
                                            const model::SystemIdentifier& cluster,
                                            const WantedWal& wanted);

/// Restores the files for a private server. Of `order` the source replaces what it says itself.
[[nodiscard]] model::Result<void> restore_files(const Context& context, ports::Backups& backups,
                                                const model::SystemIdentifier& cluster,
                                                const decide::RestoreSource& source,
                                                ports::RestoreOrder order);

/// The content of that timeline's history file in the repository; empty for timeline 1.
[[nodiscard]] model::Result<std::string> kept_history(const Context& context,
                                                      ports::Backups& backups,
                                                      const model::SystemIdentifier& cluster,
                                                      model::Timeline timeline);

}  // namespace pgmahout::act
