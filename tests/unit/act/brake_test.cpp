#include "node/act/failover/brake.hpp"

#include <doctest/doctest.h>

#include "fake_node.hpp"

using namespace pgmahout;
using namespace std::chrono_literals;

namespace {

struct BrakedNode : FakeNode {
  BrakedNode() {
    cluster.guard_timers.brake_ms = 10000;
    sees_timeline(7);
  }
  void sees_timeline(int number) {
    server.wal_file = fmt::format("{:08X}0000000000000003", number);
    act::ChangeCounter{context()}.poll();
  }
  [[nodiscard]] ports::Duration waits() {
    const auto begun = clock.now();
    CHECK(act::wait_for_brake(context(), cluster.nodes[1]));
    return clock.since(begun);
  }
};

}  // namespace

TEST_CASE("the brake holds after two changes within ten minutes, and lets go by itself") {
  BrakedNode node;
  node.sql.silent = true;
  node.sees_timeline(8);
  node.clock.sleep_for(9min);
  node.sees_timeline(8);
  CHECK(node.waits() == 0s);
  node.sees_timeline(9);
  CHECK(node.waits() == 10s);
  node.clock.sleep_for(1min);
  CHECK(node.waits() == 0s);
}

TEST_CASE("a node that has missed a change counts it too") {
  BrakedNode node;
  node.sees_timeline(9);
  CHECK(act::brake_time(node.context()) == 10s);
  node.cluster.guard_timers.brake_ms = 0;
  CHECK(act::brake_time(node.context()) == 0s);
}

TEST_CASE("the brake does not hold for a server that answers") {
  BrakedNode node;
  node.sees_timeline(9);
  CHECK(node.waits() == 0s);
  node.sql.in_recovery = true;
  CHECK(node.waits() == 0s);
}
