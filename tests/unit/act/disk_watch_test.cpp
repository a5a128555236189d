#include "node/act/guard/disk_watch.hpp"

#include <doctest/doctest.h>

#include "fake_node.hpp"
#include "node/act/pause.hpp"
#include "node/act/pgpool/automatic_failover.hpp"
#include "node/act/troubles.hpp"

using namespace pgmahout;

namespace {

struct Hang {
  bool is_killed = false;
  bool stepped_aside = false;
  bool is_told = false;
};

// One write that takes so long. The timeout is 15 s.
Hang hang_for(FakeNode& node, int seconds, bool is_primary = true, int others_wake_at = -1) {
  Hang hang;
  const auto context = node.context();
  node.last_observation->set({.postmaster = 42, .is_primary = is_primary});
  act::DiskWatch watch(context, settings::timers_of(model::FailoverProfile::fast),
                       *node.last_observation,
                       [&](const act::Context&) { hang.stepped_aside = true; });
  node.server.while_writing = [&] {
    for (int second = 0; second < seconds; ++second) {
      if (second == others_wake_at) node.sql.hanging.clear();
      node.clock.sleep_for(ports::Duration{1000});
      watch.poll();
    }
    hang.is_told = !act::noted_troubles(context).empty();
  };
  watch.probe();
  watch.poll();
  CHECK(act::noted_troubles(context).empty());
  hang.is_killed = node.server.done == std::vector<std::string>{"kill"};
  return hang;
}

}  // namespace

TEST_CASE("a slow disk is told after a third of the timeout, and its primary stays") {
  FakeNode node;
  CHECK_FALSE(hang_for(node, 4).is_told);
  const auto hang = hang_for(node, 14);
  CHECK(hang.is_told);
  CHECK_FALSE(hang.is_killed);
  CHECK_FALSE(hang.stepped_aside);
}

TEST_CASE("at the timeout a primary is killed, and a standby only steps aside") {
  for (const bool is_primary : {true, false}) {
    FakeNode node;
    const auto hang = hang_for(node, 16, is_primary);
    CHECK(hang.is_killed == is_primary);
    CHECK(hang.stepped_aside);
  }
}

TEST_CASE("a primary with a hanging disk stays if no failover would follow") {
  FakeNode node;
  SUBCASE("another disk hangs too") { node.sql.hanging = {"n2"}; }
  SUBCASE("a standby does not answer") { node.sql.starting = {"n1"}; }
  SUBCASE("failover is paused") {
    REQUIRE(act::pause(node.context(), model::kByPerson, "a backup").has_value());
  }
  const auto hang = hang_for(node, 60);
  CHECK_FALSE(hang.is_killed);
  CHECK_FALSE(hang.stepped_aside);
}

TEST_CASE("when shared storage wakes, the last disk gets a third of the timeout") {
  for (const int seconds : {33, 36}) {
    FakeNode node;
    node.sql.hanging = {"n1", "n2"};
    CHECK(hang_for(node, seconds, true, 30).is_killed == (seconds == 36));
  }
}

TEST_CASE("a primary that only rejects Pgpool-II is not replaced") {
  FakeNode node;
  node.cluster.pgpool.user = "pgpool";
  CHECK(act::check_admits_pgpool(node.context(), node.cluster.nodes.front()).has_value());
  node.sql.locked_out = {"pgpool"};
  const auto admits = act::check_admits_pgpool(node.context(), node.cluster.nodes.front());
  REQUIRE_FALSE(admits.has_value());
  CHECK(admits.error().what.contains("permission denied"));
}
