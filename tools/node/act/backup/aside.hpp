#pragma once

#include <functional>
#include <optional>
#include <string>

#include "node/act/context.hpp"
#include "node/ports/backups.hpp"
#include "ports/file_descriptor.hpp"

namespace pgmahout::act {

/// A request to restore an earlier state into a separate directory, next to this node's own server.
struct AsideOrder {
  const model::Node* primary = nullptr;         ///< null: no primary; use the WAL already pushed
  std::optional<model::SystemIdentifier> lost;  ///< a lost cluster's backups; none: this cluster's
  std::optional<model::Timeline> timeline;      ///< timeline to follow; none: the newest
  std::string directory;
  model::RestoreTarget target;
  std::function<void(const std::string& step)> on_step = [](const std::string&) {};
  std::function<void()> on_missing_wal = [] {};  ///< the primary's last WAL did not arrive
};

/// The restored data, with a private server running on them.
struct Aside {
  std::string directory;    ///< also holds the server's socket
  std::string last_commit;  ///< time from the server log; empty: no commit was replayed
};

/// Restores the data and starts a server without network access. Kind refused: there is not enough
/// disk space, or the directory is not empty. A failure leaves nothing behind.
[[nodiscard]] model::Result<Aside> restore_aside(const Context& context, ports::Backups& backups,
                                                 const AsideOrder& order);

/// Where a test restore has its copy.
[[nodiscard]] std::string scratch_directory(const Context& context);

/// Locks the scratch directory next to the data directory while the result lives, and removes the
/// leftovers of an interrupted run. Kind refused: another run holds the lock.
[[nodiscard]] model::Result<ports::FileDescriptor> take_scratch(const Context& context);

/// Restores into the scratch directory, calls `use` while a server runs on the data, then removes
/// everything. The caller must hold the lock from take_scratch().
[[nodiscard]] model::Result<void> with_restored_data(
    const Context& context, ports::Backups& backups, AsideOrder order,
    const std::function<model::Result<void>(const Aside& aside)>& use);

/// The superuser connection to the server on the restored data.
[[nodiscard]] ports::SqlTarget superuser_of(const Context& context, const Aside& aside);

/// That client program of PostgreSQL, logged in to the same server with our settings.
[[nodiscard]] ports::Command client_of(const Context& context, const Aside& aside,
                                       std::vector<std::string> argv);

}  // namespace pgmahout::act
