#include "node/ports/local/no_network.hpp"

#include <doctest/doctest.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>

namespace {

int error_of_new_socket(int family) {
  const int made = ::socket(family, SOCK_STREAM, 0);
  return made < 0 ? errno : ::close(made);
}

int error_of_connect() { return ::connect(-1, nullptr, 0) < 0 ? errno : 0; }

}  // namespace

TEST_CASE("a start without network can listen locally and connect nowhere, and binds nobody else") {
  const auto done = pgmahout::ports::local::without_network([] {
    CHECK(error_of_new_socket(AF_UNIX) == 0);
    CHECK(error_of_new_socket(AF_INET) == ENETUNREACH);
    CHECK(error_of_new_socket(AF_INET6) == ENETUNREACH);
    CHECK(error_of_connect() == ENETUNREACH);
    return pgmahout::model::Result<void>{};
  });
  CHECK(done.has_value());
  CHECK(error_of_new_socket(AF_INET) == 0);
  CHECK(error_of_connect() == EBADF);
}
