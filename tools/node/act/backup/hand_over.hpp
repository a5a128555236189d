#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Moves the backups that lie on this node into the repository that the cluster has now, if that is
/// another. Nothing may write to either meanwhile. It continues where it was interrupted.
[[nodiscard]] model::Result<void> hand_backups_over(const Context& context);

/// Records where the backups lie on this node, for that day.
[[nodiscard]] model::Result<void> note_own_repository(const Context& context);

/// Deletes the backups that stayed on this node, when their retention ends or the disk fills up.
[[nodiscard]] model::Result<void> expire_left_repositories(const Context& context);

}  // namespace pgmahout::act
