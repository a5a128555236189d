#pragma once

#include "model/node_evidence.hpp"
#include "ports/sql.hpp"

namespace pgmahout::observe {

/// A server in recovery archives nothing unless archive_mode is always.
inline constexpr const char* kArchiver = R"(
  SELECT current_setting('archive_mode'), archived_count, failed_count,
         coalesce(last_failed_time > coalesce(last_archived_time, '-infinity'), false),
         last_failed_wal
    FROM pg_stat_archiver)";

/// Reads the answer to kArchiver.
[[nodiscard]] model::ArchiverState read_archiver(const ports::Rows& rows);

/// Queries a running server for diagnostics: WAL receiver, recovery conflicts and archiver.
[[nodiscard]] model::Result<model::ServerEvidence> ask_server_evidence(
    ports::Sql& sql, const ports::SqlTarget& target, const ports::Deadline& deadline);

}  // namespace pgmahout::observe
