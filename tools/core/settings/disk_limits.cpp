#include "settings/disk_limits.hpp"

#include <algorithm>
#include <limits>
#include <optional>

namespace pgmahout::settings {

namespace {

constexpr std::int64_t kMbInGb = 1024;
constexpr std::int64_t kUnknownDiskGb = 100;

std::optional<std::int64_t> smallest_disk_gb(const model::Cluster& cluster) {
  std::optional<std::int64_t> smallest;
  for (const auto& node : cluster.servers())
    if (const auto size = node.disk_mb / kMbInGb; size > 0)
      smallest = std::min(smallest.value_or(size), size);
  return smallest;
}

std::int64_t share_gb(std::int64_t disk_gb, std::int64_t parts) {
  return std::max<std::int64_t>(disk_gb / parts, 1);
}

std::string given_or_share(const model::Cluster& cluster, const std::string& given,
                           std::int64_t parts) {
  if (given != "auto") return given;
  return std::to_string(share_gb(smallest_disk_gb(cluster).value_or(kUnknownDiskGb), parts)) + "GB";
}

}  // namespace

std::string slot_wal_limit(const model::Cluster& cluster) {
  return given_or_share(cluster, cluster.postgresql.max_slot_wal_keep_size, 10);
}

std::string archive_limit(const model::Cluster& cluster) {
  return given_or_share(cluster, cluster.postgresql.archive_size, 20);
}

std::int64_t largest_wal_mb(const model::Cluster& cluster) {
  const auto disk = smallest_disk_gb(cluster);
  return disk ? share_gb(*disk, 10) * kMbInGb : std::numeric_limits<std::int64_t>::max();
}

}  // namespace pgmahout::settings
