#pragma once

#include <libpq-fe.h>

#include <memory>
#include <optional>
#include <string>

#include "ports/sql.hpp"

namespace pgmahout::ports::postgres {

struct FinishConnection {
  void operator()(PGconn* connection) const { PQfinish(connection); }
};
using PgConnection = std::unique_ptr<PGconn, FinishConnection>;

/// One attempt to log in.
struct LoginAttempt {
  PgConnection connection;  ///< also after a failure
  std::optional<model::Error> failure;
};

/// Opens every session of our programs. Does not outlive the deadline.
[[nodiscard]] LoginAttempt log_in(const SqlTarget& target, const Deadline& deadline);

/// Logs in as `first`. If the server has taken the connection and leaves it waiting for longer than
/// `delay`, also logs in as `second`. The first that succeeds counts, and otherwise `first`.
[[nodiscard]] LoginAttempt log_in_either(const SqlTarget& first, const SqlTarget& second,
                                         Duration delay, const Deadline& deadline);

/// A message of libpq as one line; null gives the empty text.
[[nodiscard]] std::string on_one_line(const char* text);

/// The error for a deadline that is over while the server was asked.
[[nodiscard]] model::Error unanswered(const std::string& node, const std::string& command,
                                      const Deadline& deadline);

}  // namespace pgmahout::ports::postgres
