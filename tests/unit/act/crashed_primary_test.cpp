#include "node/act/patroni/crashed_primary.hpp"

#include <doctest/doctest.h>

#include "fake_node.hpp"
#include "ports/process.hpp"
#include "temporary_directory.hpp"

using namespace pgmahout;

TEST_CASE("a second start waits while a crashed primary recovers without standby.signal") {
  FakeNode node;
  const test::TemporaryDirectory sockets;
  node.layout.postgresql_socket = sockets.path().string();
  node.server.control.was_standby = node.server.control.consistent = false;
  const auto first = ports::lock_file((sockets / ".pgmahout-recovery.lock").string(), "start");
  REQUIRE(first);
  const auto context = act::within(node.context(), std::chrono::seconds(5));
  CHECK_FALSE(act::patroni::end_locks_of_crashed_primary(context));
  CHECK(context.deadline.over());
}
