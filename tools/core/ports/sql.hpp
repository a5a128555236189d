#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/error.hpp"
#include "model/secret.hpp"
#include "ports/clock.hpp"

namespace pgmahout::ports {

/// How to reach a database.
struct SqlTarget {
  std::string node;  ///< for messages
  std::string host;  ///< address, or directory of the Unix-domain socket
  std::uint16_t port = 5432;
  std::string user;
  std::string database = "postgres";
  std::string passfile;          ///< empty: libpq's own rules
  model::Secret password;        ///< empty: by passfile, or none is needed
  std::string authorities_file;  ///< CA file; empty: unverified TLS if the server offers it
  bool checks_name = true;       ///< in the certificate
  std::string options;  ///< settings::session_options(); empty: the role's own settings apply
  /// Tried if the server rejects `user`. With it, template1 stands in for a database that is gone
  /// or closed, and for postgres while one of its catalogs is locked.
  std::string spare_user;
  std::string spare_host;           ///< tried if `host` is a socket that cannot be used
  bool waits_for_database = false;  ///< the session is about that database, and waits for the lock
  bool replication = false;         ///< log in as a standby does
  bool is_pooler = false;           ///< send no options, which PgBouncer would reject
};

/// One statement. Its parameters $1, $2 ... are sent separately, never interpolated.
struct Query {
  std::string text;
  std::vector<std::optional<std::string>> parameters;
  /// Prepare the statement, because it is repeated on the same connection: planning takes five
  /// times as long as executing it. Only without parameters.
  bool is_repeated = false;
  bool is_once = false;  ///< a pool of sessions does not prepare it
};

using Row = std::vector<std::optional<std::string>>;

/// What one statement returned.
struct Rows {
  std::vector<std::string> columns;
  std::vector<Row> rows;
  /// The server's warnings. A commit that gave up waiting for its standbys is reported only as a
  /// warning.
  std::vector<std::string> warnings;
};

/// One open connection. Its server-side state (advisory locks, settings) lasts until this object is
/// destroyed or the connection breaks.
class SqlSession {
 public:
  virtual ~SqlSession() = default;

  /// Runs one statement in its own transaction. Kind failed: the server rejected it. Kind
  /// no_answer: it timed out, and may still take effect.
  [[nodiscard]] virtual model::Result<Rows> run(const Query& query, const Deadline& deadline) = 0;

  /// Whether the spare user or template1 stood in. Such a session must not be kept: it would block
  /// CREATE DATABASE.
  [[nodiscard]] virtual bool is_makeshift() const { return false; }
};

/// Talks to PostgreSQL or Pgpool-II.
class Sql {
 public:
  virtual ~Sql() = default;

  /// Opens a connection, with statement_timeout set to the deadline's remaining time.
  [[nodiscard]] virtual model::Result<std::unique_ptr<SqlSession>> connect(
      const SqlTarget& target, const Deadline& deadline) = 0;

  /// Runs the statements one after the other over a connection of their own; stops at the first
  /// that fails.
  [[nodiscard]] model::Result<std::vector<Rows>> run(const SqlTarget& target,
                                                     std::span<const Query> queries,
                                                     const Deadline& deadline);
};

/// Whether the server is starting up or shutting down. It may answer shortly.
[[nodiscard]] inline bool is_starting(const model::Error& error) {
  return error.sqlstate == "57P03";
}

/// One statement alone.
[[nodiscard]] model::Result<Rows> query(Sql& sql, const SqlTarget& target, const Query& query,
                                        const Deadline& deadline);

/// The text as an SQL literal, for statements that take no parameters (ALTER SYSTEM).
[[nodiscard]] std::string sql_literal(const std::string& text);

}  // namespace pgmahout::ports
