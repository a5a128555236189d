#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "act/context.hpp"

namespace pgmahout::act {

/// Where WAL waits to be brought to the backups.
[[nodiscard]] std::string waiting_directory(const Context& context);

/// The WAL files, histories and labels that lie there. By their names a history comes before the
/// WAL of its timeline, and older WAL before newer.
[[nodiscard]] std::vector<std::string> archived_in(const std::filesystem::path& directory);

/// The file there in which archive_wal lists the WAL that it had no room to keep.
inline constexpr const char* kDroppedWal = "dropped";

/// The WAL that waits on this node.
struct WalQueue {
  std::int64_t bytes = 0;
  /// When archive_wal begins to delete it, if it goes on growing as it has; seconds since 1970.
  std::optional<std::int64_t> room_ends;
  bool dropped = false;  ///< it has begun
};

[[nodiscard]] WalQueue measure_queue(const Context& context);

}  // namespace pgmahout::act
