#pragma once

#include <string>

#include "model/cluster.hpp"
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

/// Whether the server itself ended the login or the statement: it is starting, or it rejects us.
/// Not all such errors have an SQLSTATE, so this is detected by the absence of network errors.
[[nodiscard]] bool turns_away(const model::Error& error);

/// Whether the server is alive and answers with an error. Waiting does not help.
[[nodiscard]] bool rejects(const model::Error& error);

/// Whether the host is unreachable: there was no answer, or the local kernel reports it, as it does
/// when ARP requests go unanswered.
[[nodiscard]] bool is_out_of_reach(const model::Error& error);

/// Whether the host refused the connection, which means that the server is not running.
[[nodiscard]] bool is_refused(const model::Error& error);

/// Whether that is why the node is silent.
[[nodiscard]] bool refuses_connections(const model::NodeState& node);

/// The name of the node with that address; empty if there is none.
[[nodiscard]] std::string name_at(const model::Cluster& cluster, const std::string& address);

/// Converts a server's answer into the state of its node.
[[nodiscard]] model::NodeState node_state(const model::Cluster& cluster, const model::Node& node,
                                          const model::Result<model::ServerState>& answer);

/// The name of the first node that confirms commits and whose host is unreachable, or empty.
[[nodiscard]] std::string out_of_reach(const model::Observation& seen);

/// One line for the log.
[[nodiscard]] std::string to_string(const model::NodeState& node);

}  // namespace pgmahout::observe
