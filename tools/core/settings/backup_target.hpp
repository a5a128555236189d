#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace pgmahout::settings {

/// A place in an object store that speaks S3.
struct ObjectStore {
  std::string host;
  std::uint16_t port = 443;
  std::string bucket;
  std::string folder;  ///< in the bucket, "/" first; empty: the bucket itself

  bool operator==(const ObjectStore&) const = default;
};

/// Reads https://HOST[:PORT]/BUCKET[/FOLDER]; nothing for any other text.
[[nodiscard]] std::optional<ObjectStore> parse_object_store(std::string_view address);

/// The region in the name of one of Amazon's hosts, else the one that other stores take for any.
[[nodiscard]] std::string region_of(const ObjectStore& store);

/// Whether the host is Amazon's, which wants the bucket in the host's name and not in the path.
[[nodiscard]] bool is_amazons(const ObjectStore& store);

/// A directory on a host that keeps backups, reached by SSH.
struct BackupHost {
  /// Its user there, whom site.yml makes.
  static constexpr const char* kUser = "pgmahout-backup";

  std::string host;
  std::uint16_t port = 22;
  std::string directory;

  bool operator==(const BackupHost&) const = default;
};

/// Reads ssh://HOST[:PORT]/DIRECTORY; nothing for any other text.
[[nodiscard]] std::optional<BackupHost> parse_backup_host(std::string_view address);

}  // namespace pgmahout::settings
