#pragma once

#include "node/act/context.hpp"

// pgBackRest expires a cluster's backups only when it makes a new one. So the repository gets a
// mark for each cluster that an upgrade, a copy or a restore has replaced. A cluster without one
// may be lost and not yet restored, and keeps its backups.
namespace pgmahout::act {

/// The folder of a repository with the marks, each named IDENTIFIER-SECONDS.
inline constexpr const char* kFormerClusters = "former";

/// Notes it on this node, for each repository. Nobody waits for one that is down.
[[nodiscard]] model::Result<void> note_former_cluster(const Context& context,
                                                      const std::string& identifier);

[[nodiscard]] model::Result<void> mark_former_clusters(const Context& context);

/// Removes the marks of the cluster that serves, which a restore has brought back.
[[nodiscard]] model::Result<void> unmark_cluster(const Context& context,
                                                 const model::SystemIdentifier& cluster);

/// Deletes a marked cluster's backups when the retention has passed. The present cluster needs a
/// backup.
[[nodiscard]] model::Result<void> expire_former_clusters(const Context& context);

}  // namespace pgmahout::act
