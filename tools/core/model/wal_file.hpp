#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "model/timeline.hpp"

namespace pgmahout::model {

inline constexpr std::uint64_t kUsualSegmentBytes = std::uint64_t{16} << 20U;

/// A part of a WAL file's name as a number; nothing for what is none.
[[nodiscard]] std::optional<std::uint64_t> parse_hex(std::string_view text);

/// The number of a WAL file among all of them, e.g. 2 of "000000010000000000000002" with files of
/// 16 MiB, and its timeline.
struct WalFile {
  Timeline timeline;
  std::uint64_t number = 0;

  bool operator==(const WalFile&) const = default;
};

/// Nothing for any other name.
[[nodiscard]] std::optional<WalFile> parse_wal_name(std::string_view name,
                                                    std::uint64_t segment_bytes);

/// The name that parse_wal_name() reads.
[[nodiscard]] std::string wal_name(const WalFile& file, std::uint64_t segment_bytes);

/// The timeline that wrote that position of the way. After a restore a history may name timelines
/// that began behind the place where the next one begins: these wrote none of it.
[[nodiscard]] Timeline timeline_at(const TimelineHistory& way, Lsn position);

/// The file of that number on the way. A file in which a timeline was left is whole on the next.
[[nodiscard]] WalFile file_on(const TimelineHistory& way, std::uint64_t number,
                              std::uint64_t segment_bytes);

/// A size as PostgreSQL reads sizes of WAL, where a number alone means megabytes; -1 stays -1.
[[nodiscard]] std::int64_t wal_kilobytes(const std::string& size);

}  // namespace pgmahout::model
