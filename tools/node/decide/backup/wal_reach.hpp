#pragma once

#include "model/backup.hpp"

namespace pgmahout::decide {

// A server that stops uncleanly leaves its last WAL file unfinished. The beginning of such a file
// is saved under a name that holds its length. So it never collides with a longer beginning, nor
// with the whole file, which a server that starts again may still archive.

/// The name under which the WAL file with that position is saved up to it.
[[nodiscard]] std::string name_of_beginning(const model::TimelineHistory& history, model::Lsn end,
                                            std::uint64_t segment_bytes);

/// PostgreSQL's name of the file whose beginning is saved under that name; empty for other names.
[[nodiscard]] std::string whole_name_of(std::string_view beginning);

/// The end of the last whole file on that history, or of the longest beginning of the next one.
[[nodiscard]] model::WalReach reach_of(const std::vector<model::ArchivedWal>& wal,
                                       const model::TimelineHistory& history,
                                       std::uint64_t segment_bytes);

}  // namespace pgmahout::decide
