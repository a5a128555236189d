#pragma once

#include <optional>

#include "decide/backup/choice.hpp"
#include "model/system_identifier.hpp"
#include "node/act/context.hpp"
#include "node/ports/backups.hpp"
#include "node/ports/local/pgbackrest.hpp"

namespace pgmahout::act {

/// This node's client for the backup repository.
[[nodiscard]] ports::local::PgBackRest backups_of(const Context& context);

/// The system identifier of this node's data, which selects its backups. The server need not run.
[[nodiscard]] model::Result<model::SystemIdentifier> data_identifier(const Context& context);

/// Lists that cluster's backups, and the WAL gaps along a timeline (default: the newest).
[[nodiscard]] model::Result<model::BackupSurvey> survey(
    const Context& context, ports::Backups& backups, const model::SystemIdentifier& cluster,
    std::optional<model::Timeline> timeline = {});

/// survey() for this node's cluster. Records the result for the status.
[[nodiscard]] model::Result<model::BackupSurvey> survey_own(const Context& context,
                                                            ports::Backups& backups);

/// The backup and timeline for a restore to `target`. Kind refused: the backups do not cover it.
[[nodiscard]] model::Result<decide::RestoreSource> find_source(
    const Context& context, ports::Backups& backups, const model::SystemIdentifier& cluster,
    const model::RestoreTarget& target, std::optional<model::Timeline> timeline);

/// The content of that timeline's history file in the repository; empty for timeline 1.
[[nodiscard]] model::Result<std::string> kept_history(const Context& context,
                                                      ports::Backups& backups,
                                                      const model::SystemIdentifier& cluster,
                                                      model::Timeline timeline);

}  // namespace pgmahout::act
