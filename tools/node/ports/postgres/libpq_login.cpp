#include "node/ports/postgres/libpq_login.hpp"

#include <string_view>

#include "ports/postgres/libpq_open.hpp"

namespace pgmahout::ports::postgres {

// No passfile: a password that is found there would hide that the given one is wrong.
LoginAnswer LibpqLogin::attempt(const SqlTarget& target, bool physical_replication,
                                const Deadline& deadline) {
  SqlTarget as_given = target;
  as_given.passfile = "/dev/null";
  as_given.replication = physical_replication;
  const auto login = log_in(as_given, deadline);
  if (login.failure && login.failure->kind != model::ErrorKind::failed)
    return {.failure = "no answer in time"};
  // An application's user need not have the right to connect to our database. The server checks
  // that right only after it has accepted the password.
  constexpr std::string_view kInsufficientPrivilege = "42501";
  const bool accepted = !login.failure || (!physical_replication &&
                                           login.failure->sqlstate == kInsufficientPrivilege);
  return {.accepted = accepted,
          .password_asked = PQconnectionUsedPassword(login.connection.get()) != 0,
          .failure = accepted ? "" : login.failure->what};
}

}  // namespace pgmahout::ports::postgres
