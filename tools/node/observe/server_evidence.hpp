#pragma once

#include "model/node_evidence.hpp"
#include "ports/sql.hpp"

namespace pgmahout::observe {

/// Queries a running server for diagnostics: WAL receiver, recovery conflicts and archiver.
[[nodiscard]] model::Result<model::ServerEvidence> ask_server_evidence(
    ports::Sql& sql, const ports::SqlTarget& target, const ports::Deadline& deadline);

}  // namespace pgmahout::observe
