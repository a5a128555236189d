#pragma once

#include <string>

#include "ports/sql.hpp"

namespace pgmahout::ports {

/// The result of one login attempt.
struct LoginAnswer {
  bool accepted = false;
  bool password_asked = false;  ///< the server asked for the password and got it
  std::string failure;          ///< why not; empty when accepted
};

/// Opens a session and closes it again, only to test whether and how the login succeeds.
class Login {
 public:
  virtual ~Login() = default;
  /// `physical_replication` asks for a connection of the replication protocol.
  [[nodiscard]] virtual LoginAnswer attempt(const SqlTarget& target, bool physical_replication,
                                            const Deadline& deadline) = 0;
};

}  // namespace pgmahout::ports
