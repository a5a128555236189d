#pragma once

#include <cstdint>

#include "model/wal_position.hpp"
#include "ports/sql.hpp"

// A primary whose present WAL file is deleted makes it anew, with zeros in place of what it had
// written. It sends those zeros, and its standbys confirm them.

namespace pgmahout::observe {

enum class LostWal : std::uint8_t { none, of_standby, of_primary };

/// Whether a running server lacks WAL that its next start or its promotion would read. A server
/// that does not answer lacks none.
[[nodiscard]] LostWal lost_wal(ports::Sql& sql, const ports::SqlTarget& server,
                               const ports::Deadline& deadline);

/// Whether a standby that has replayed so far needs a file that the primary has made anew.
[[nodiscard]] bool sends_zeros(ports::Sql& sql, const ports::SqlTarget& primary,
                               model::Lsn replayed, const ports::Deadline& deadline);

}  // namespace pgmahout::observe
