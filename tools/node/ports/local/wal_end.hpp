#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

#include "model/wal_position.hpp"

namespace pgmahout::ports::local {

/// How far the WAL of that timeline reaches in the files of a stopped server, an unfinished last
/// record included. A record must begin at `from`, which is also the least result. It reads a few
/// pages only: pg_waldump would read all WAL since the checkpoint while clients wait.
[[nodiscard]] model::Lsn wal_end(const std::filesystem::path& pg_wal,
                                 const model::WalPosition& from, std::uint64_t segment_bytes);

struct SegmentRange {
  std::uint64_t first = 0;
  std::uint64_t last = 0;
};

/// The end of the last record with a right checksum in those files of pg_receivewal.
[[nodiscard]] std::optional<model::Lsn> last_record_end(const std::filesystem::path& directory,
                                                        model::Timeline timeline,
                                                        SegmentRange range,
                                                        std::uint64_t segment_bytes);

/// Whether two finished WAL files hold the same pages. They may differ after a switch of files: a
/// standby that loses its primary there has the bytes of a recycled file in place of zeros.
[[nodiscard]] bool holds_same_wal(const std::filesystem::path& one,
                                  const std::filesystem::path& other);

/// So many bytes of that WAL file, or of its unfinished form. Empty if they are not there.
[[nodiscard]] std::string read_segment(const std::filesystem::path& file, std::uint64_t offset,
                                       std::uint64_t length);

}  // namespace pgmahout::ports::local
