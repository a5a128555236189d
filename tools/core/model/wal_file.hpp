#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "model/wal_position.hpp"

namespace pgmahout::model {

inline constexpr std::uint64_t kUsualSegmentBytes = std::uint64_t{16} << 20U;

/// The name of a WAL file has so many hexadecimal digits. The first ones are its timeline.
inline constexpr std::size_t kWalNameLength = 24;
inline constexpr std::size_t kTimelineDigits = 8;

/// Parses a part of a WAL file name; nullopt if it is not hexadecimal.
[[nodiscard]] std::optional<std::uint64_t> parse_hex(std::string_view text);

/// A WAL file's timeline and segment number, e.g. 2 for "000000010000000000000002" with 16 MiB
/// segments.
struct WalFile {
  Timeline timeline;
  std::uint64_t number = 0;

  bool operator==(const WalFile&) const = default;
};

/// nullopt if this is not the name of a WAL file.
[[nodiscard]] std::optional<WalFile> parse_wal_name(std::string_view name,
                                                    std::uint64_t segment_bytes);

/// The name that parse_wal_name() reads.
[[nodiscard]] std::string wal_name(const WalFile& file, std::uint64_t segment_bytes);

/// The timeline of that history that wrote that position. After a restore a history may list
/// timelines that began later than their successor. Those wrote none of its WAL.
[[nodiscard]] Timeline timeline_at(const TimelineHistory& history, Lsn position);

/// The file with that segment number in that history. A segment with a timeline switch is complete
/// only on the new timeline.
[[nodiscard]] WalFile file_on(const TimelineHistory& history, std::uint64_t number,
                              std::uint64_t segment_bytes);

/// Parses a WAL size as PostgreSQL does, where a bare number means megabytes. -1 stays -1.
[[nodiscard]] std::int64_t wal_kilobytes(const std::string& size);

/// Whether the server has put that file into its archive, which may also hold files of the user's.
[[nodiscard]] bool is_archived_wal(std::string_view name);

}  // namespace pgmahout::model
