#pragma once

#include <cstdint>
#include <string>

#include "model/cluster.hpp"

namespace pgmahout::settings {

// Any server may become primary, so these follow the smallest disk. While no disk is known, they
// count on 100 GB.

/// max_slot_wal_keep_size: what the inventory says, or for "auto" a tenth of the disk.
[[nodiscard]] std::string slot_wal_limit(const model::Cluster& cluster);

/// The size of a node's archive: what the inventory says, or for "auto" a twentieth of the disk.
[[nodiscard]] std::string archive_limit(const model::Cluster& cluster);

/// The largest max_wal_size that the disk should carry, in MiB: a tenth of it. No limit if unknown.
[[nodiscard]] std::int64_t largest_wal_mb(const model::Cluster& cluster);

}  // namespace pgmahout::settings
