#pragma once

#include <optional>

#include "act/context.hpp"
#include "decide/backup/choice.hpp"
#include "ports/backups.hpp"

namespace pgmahout::act {

/// Lists that cluster's backups and holes along a timeline; without one, along the newest.
[[nodiscard]] model::Result<model::BackupSurvey> survey(
    const Context& context, ports::Backups& backups, const model::SystemIdentifier& cluster,
    std::optional<model::Timeline> timeline = {});

/// The same of this node's cluster; the result is noted for the status.
[[nodiscard]] model::Result<model::BackupSurvey> survey_own(const Context& context,
                                                            ports::Backups& backups);

/// Where a restore to that moment begins. Kind refused: the backups do not reach it.
[[nodiscard]] model::Result<decide::RestoreSource> find_source(
    const Context& context, ports::Backups& backups, const model::SystemIdentifier& cluster,
    const model::RestoreTarget& target, std::optional<model::Timeline> timeline);

/// That timeline's history file among the backups; the first timeline's is empty.
[[nodiscard]] model::Result<std::string> kept_history(const Context& context,
                                                      ports::Backups& backups,
                                                      const model::SystemIdentifier& cluster,
                                                      model::Timeline timeline);

}  // namespace pgmahout::act
