#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "model/cluster.hpp"

namespace pgmahout::settings {

/// A location in an S3-compatible object store.
struct ObjectStore {
  std::string host;
  std::uint16_t port = 443;
  std::string bucket;
  std::string folder;  ///< begins with "/"; empty: the top of the bucket

  bool operator==(const ObjectStore&) const = default;
};

/// Reads https://HOST[:PORT]/BUCKET[/FOLDER]; nothing for any other text.
[[nodiscard]] std::optional<ObjectStore> parse_object_store(std::string_view address);

/// The region from an Amazon host name, else us-east-1, which other stores accept.
[[nodiscard]] std::string region_of(const ObjectStore& store);

/// Whether the store is Amazon's, which expects the bucket in the host name instead of the path.
[[nodiscard]] bool is_amazons(const ObjectStore& store);

/// A directory on a host that keeps backups, reached by SSH.
struct BackupHost {
  /// The user on that host; site.yml creates it.
  static constexpr const char* kUser = "pgmahout-backup";

  std::string host;
  std::uint16_t port = 22;
  std::string directory;

  bool operator==(const BackupHost&) const = default;
};

/// Reads ssh://HOST[:PORT]/DIRECTORY; nothing for any other text.
[[nodiscard]] std::optional<BackupHost> parse_backup_host(std::string_view address);

/// The host of that cluster's repository, unless it is a node.
[[nodiscard]] std::optional<BackupHost> backup_host_of(const model::Cluster& cluster);

/// The directory of the repository on Cluster::repository_node(); empty if there is none.
[[nodiscard]] std::string repository_on_node(const model::Cluster& cluster);

}  // namespace pgmahout::settings
