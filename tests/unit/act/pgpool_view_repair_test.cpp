// The guard compares the local Pgpool-II's view with the leader's.
#include "node/act/pgpool/pgpool_view_repair.hpp"

#include <doctest/doctest.h>

#include <utility>

#include "fake_node.hpp"
#include "node/act/journal.hpp"

using namespace pgmahout;
using ports::Duration;

namespace {

// Whether the journal shows that Pgpool-II was to be killed within that time.
bool killed_within(FakeNode& node, Duration time) {
  const auto context = node.context();
  act::PgpoolViewRepair resync(context);
  const auto until = node.clock.now() + time;
  while (node.clock.now() < until) {
    resync.poll();
    node.clock.sleep_for(Duration{5000});
  }
  return node.store.records[act::kJournalRecord].contains("differs from the leader's");
}

FakeNode disagreeing() {
  FakeNode node;
  node.watchdog.leader = "192.0.2.2";
  node.shell.down_at["127.0.0.1"] = "2";
  return node;
}

}  // namespace

TEST_CASE("a Pgpool-II that keeps disagreeing with its leader is restarted") {
  auto node = disagreeing();
  CHECK_FALSE(killed_within(node, Duration{15000}));
  CHECK(killed_within(node, Duration{30000}));
}

TEST_CASE("a view that could not be compared at the start is compared again soon") {
  auto node = disagreeing();
  const auto context = node.context();
  act::PgpoolViewRepair repair(context);
  const auto quorum = std::exchange(node.watchdog.quorum, "QUORUM ABSENT");
  repair.poll();
  node.watchdog.quorum = quorum;
  for (int second = 0; second < 30; ++second) {
    node.clock.sleep_for(Duration{1000});
    repair.poll();
  }
  CHECK(node.store.records[act::kJournalRecord].contains("differs from the leader's"));
}

TEST_CASE("a leader that leaves a streaming standby out is no reason to restart another") {
  auto node = disagreeing();
  node.shell.down_at = {{"192.0.2.2", "2"}};
  node.sql.standbys = {"n1", "n2"};
  node.sql.senders["n2"] = "192.0.2.1";
  CHECK_FALSE(killed_within(node, Duration{60000}));
  node.sql.senders.clear();
  CHECK(killed_within(node, Duration{60000}));
}

TEST_CASE("only one Pgpool-II is restarted at a time") {
  auto node = disagreeing();
  node.sql.standbys = {"n1", "n2"};
  node.sql.locked_elsewhere = true;
  CHECK_FALSE(killed_within(node, Duration{60000}));
  node.sql.locked_elsewhere = false;
  CHECK(killed_within(node, Duration{60000}));
}

TEST_CASE("a Pgpool-II that agrees, leads, has no quorum or does not answer is left alone") {
  auto agreeing = disagreeing();
  agreeing.shell.down_at["192.0.2.2"] = "2";
  CHECK_FALSE(killed_within(agreeing, Duration{60000}));
  auto leading = disagreeing();
  leading.watchdog.status = "LEADER";
  CHECK_FALSE(killed_within(leading, Duration{60000}));
  auto alone = disagreeing();
  alone.watchdog.quorum = "QUORUM ABSENT";
  CHECK_FALSE(killed_within(alone, Duration{60000}));
  auto busy = disagreeing();
  busy.shell.hangs = true;
  CHECK_FALSE(killed_within(busy, Duration{60000}));
}
