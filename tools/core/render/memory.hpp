#pragma once

#include <cstdint>
#include <limits>

namespace pgmahout::render {

/// PostgreSQL's memory settings, in MiB.
struct MemorySettings {
  std::int64_t shared_buffers = 0;
  std::int64_t effective_cache_size = 0;
  std::int64_t maintenance_work_mem = 0;
  std::int64_t work_mem = 0;
  std::int64_t wal_buffers = 0;
  std::int64_t min_wal_size = 0;
  std::int64_t max_wal_size = 0;

  bool operator==(const MemorySettings&) const = default;
};

/// Further sizes that the settings depend on, in MiB.
struct GivenSizes {
  std::int64_t shared_buffers = 0;  ///< the user's; 0: none
  std::int64_t largest_wal = std::numeric_limits<std::int64_t>::max();
};

/// Settings for a host with that much memory (MiB; 0 if unknown: assume the smallest host) that
/// runs PostgreSQL and Pgpool-II. The memory is rounded down to 128 MiB, so that a kernel update
/// does not change the settings and force a restart.
[[nodiscard]] MemorySettings memory_settings(std::int64_t memory_mb, int max_connections,
                                             const GivenSizes& given = {});

}  // namespace pgmahout::render
