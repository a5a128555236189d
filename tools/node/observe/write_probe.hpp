#pragma once

#include <cstdint>
#include <string>

#include "model/layout.hpp"
#include "model/secret.hpp"
#include "ports/sql.hpp"

namespace pgmahout::observe {

/// Writes one transaction through that address (the virtual IP) and returns its full id. It holds
/// a logical message and nothing else, so it leaves no row, no table and no file behind.
[[nodiscard]] model::Result<std::string> write_through(ports::Sql& sql,
                                                       const ports::SqlTarget& target,
                                                       const ports::Deadline& deadline);

/// Polls until the transaction is committed on this server; false if the deadline passes first. On
/// a standby, committed means that its WAL was received and replayed.
[[nodiscard]] model::Result<bool> saw_transaction(ports::Sql& sql, const ports::SqlTarget& target,
                                                  const std::string& transaction,
                                                  const ports::Deadline& deadline);

}  // namespace pgmahout::observe
