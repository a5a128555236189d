#pragma once

#include "model/node_report.hpp"
#include "ports/sql.hpp"

namespace pgmahout::observe {

/// Queries a running server for its state, its standbys and its replication slots, over one
/// connection.
[[nodiscard]] model::Result<model::ServerReport> ask_server_report(ports::Sql& sql,
                                                                   const ports::SqlTarget& target,
                                                                   const ports::Deadline& deadline);

}  // namespace pgmahout::observe
