#pragma once

#include "model/node_state.hpp"
#include "ports/sql.hpp"

namespace pgmahout::observe {

/// Queries the state of one running server, in a single statement.
[[nodiscard]] model::Result<model::ServerState> ask_server(ports::Sql& sql,
                                                           const ports::SqlTarget& target,
                                                           const ports::Deadline& deadline);

/// The same over a connection that is open already.
[[nodiscard]] model::Result<model::ServerState> ask_server(ports::SqlSession& session,
                                                           const ports::Deadline& deadline);

/// Parses that statement's single row. Errors: internal, if a column is not what PostgreSQL
/// documents.
[[nodiscard]] model::Result<model::ServerState> parse_server_state(const ports::Rows& rows);

/// Whether the server itself rejected the connection, as it does while starting up or shutting
/// down; it may answer shortly. Server messages are localized, so this is detected by the absence
/// of the known network errors.
[[nodiscard]] bool turns_away(const model::Error& error);

/// Whether the host is unreachable: there was no answer, or the local kernel reports it, as it does
/// when ARP requests go unanswered.
[[nodiscard]] bool is_out_of_reach(const model::Error& error);

/// Whether the host refused the connection, which means that the server is not running.
[[nodiscard]] bool is_refused(const model::Error& error);

}  // namespace pgmahout::observe
