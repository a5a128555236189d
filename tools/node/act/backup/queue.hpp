#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "node/act/context.hpp"

namespace pgmahout::act {

/// The directory of the WAL that is queued for the backups.
[[nodiscard]] std::string waiting_directory(const Context& context);

/// That one, and the other repository's if there are two.
[[nodiscard]] std::vector<std::string> waiting_directories(const Context& context);

/// The WAL, history and backup label files in that directory, sorted by name. A history file thus
/// precedes the WAL of its timeline, and older WAL precedes newer.
[[nodiscard]] std::vector<std::string> archived_in(const std::filesystem::path& directory);

/// The file in the queue directory where archive_wal lists the WAL dropped for lack of space.
inline constexpr const char* kDroppedWal = "dropped";

inline constexpr std::size_t kMostPushedTogether = 64;

/// The WAL queued on this node.
struct WalQueue {
  std::int64_t bytes = 0;
  /// When archive_wal will start dropping WAL at the current growth rate, in seconds since 1970.
  std::optional<std::int64_t> room_ends;
  bool dropped = false;  ///< WAL has already been dropped
  /// When its oldest file came, if that is over a minute ago or the queue takes a quarter of its
  /// room.
  std::optional<std::int64_t> long_since;
};

[[nodiscard]] WalQueue measure_queue(const Context& context);

/// The segments that this primary has finished and not yet pushed, the oldest first. A standby has
/// none. Nothing if it does not answer.
[[nodiscard]] std::optional<std::vector<std::string>> queued_at(const Context& context,
                                                                const model::Node& primary);

/// As in archive_wal, a tenth of the disk or 2 GiB stay free, whichever is less. May be negative.
[[nodiscard]] double spare_bytes(const std::filesystem::path& directory);

}  // namespace pgmahout::act
