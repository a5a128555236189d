#pragma once

#include <functional>

#include "node/act/context.hpp"
#include "node/ports/backups.hpp"

namespace pgmahout::act {

// A repository may hold several clusters: lost ones, their empty successors, and somebody else's.
// So each primary keeps a note there that says who it is. Rewritten every minute, the note also
// shows that its cluster still runs.

/// Writes the primary's note.
class NoteWriter {
 public:
  NoteWriter(const Context& context, ports::Backups& backups)
      : context_(context), backups_(backups) {}

  /// An empty cluster looks again before each push: its first table must not arrive unnoted.
  [[nodiscard]] bool is_due(bool has_wal) const;
  void write(const model::SystemIdentifier& cluster);

  /// For a node that is not the primary: asks again in a minute.
  void skip();

 private:
  const Context& context_;
  ports::Backups& backups_;
  std::optional<model::SystemIdentifier> used_;  ///< the cluster that is known to have had a table
  bool is_empty_ = false;
  ports::TimePoint next_;
};

/// Every cluster that has a backup in the repository.
[[nodiscard]] model::Result<std::vector<model::StoredCluster>> stored_clusters(
    const Context& context, ports::Backups& backups);

/// Kind refused: one of the clusters that `counts` still writes into the repository. If one has
/// written lately, this calls `on_wait` and watches it for up to three minutes.
[[nodiscard]] model::Result<void> check_nobody_writes(
    const Context& context, ports::Backups& backups,
    const std::function<bool(const std::string& cluster)>& counts,
    const std::function<void(const std::string&)>& on_wait);

}  // namespace pgmahout::act
