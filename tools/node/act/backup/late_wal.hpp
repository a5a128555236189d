#pragma once

#include <filesystem>

#include "node/act/context.hpp"

// A restore or an upgrade does not wait for a second repository that is down. Its WAL cannot stay
// in the queue, which then belongs to another timeline or cluster.
namespace pgmahout::act {

/// A directory beside the queue, whose files send_late_wal() brings to that cluster's backups.
[[nodiscard]] model::Result<std::filesystem::path> late_wal_directory(
    const Context& context, const model::SystemIdentifier& cluster);

/// Like queued WAL, these files are given up only for a disk that is nearly full.
[[nodiscard]] model::Result<void> send_late_wal(const Context& context);

}  // namespace pgmahout::act
