#pragma once

#include <cstdint>
#include <filesystem>

#include "model/wal_position.hpp"

namespace pgmahout::ports::local {

/// How far the WAL of that timeline reaches in the files of a stopped server, an unfinished last
/// record included. A record must begin at `from`, which is also the least result. It reads a few
/// pages only: pg_waldump would read all WAL since the checkpoint while clients wait.
[[nodiscard]] model::Lsn wal_end(const std::filesystem::path& pg_wal,
                                 const model::WalPosition& from, std::uint64_t segment_bytes);

}  // namespace pgmahout::ports::local
