// When a health check is triggered for a silent server.
#include "node/act/pgpool/health_check_trigger.hpp"

#include <doctest/doctest.h>

#include "fake_node.hpp"

using namespace pgmahout;
using ports::Duration;

namespace {

struct Checks : ports::local::PgpoolProcess {
  using PgpoolProcess::PgpoolProcess;
  std::vector<int> called;
  void check_health(int node) override { called.push_back(node); }
};

struct Checked {
  FakeNode node;
  Checks pgpool{node.layout};
  act::Context context = [this] {
    const auto whole = node.context();
    return act::Context{.cluster = whole.cluster,
                        .self = whole.self,
                        .layout = whole.layout,
                        .shell = whole.shell,
                        .sql = whole.sql,
                        .server = whole.server,
                        .pgpool = pgpool,
                        .watchdog = whole.watchdog,
                        .addresses = whole.addresses,
                        .store = whole.store,
                        .runner = whole.runner,
                        .manager = whole.manager,
                        .deadline = whole.deadline,
                        .log = whole.log};
  }();
  act::ClusterPoller poller{context};
  act::HealthCheckTrigger health{context, poller,
                                 settings::timers_of(model::FailoverProfile::balanced)};

  std::vector<int> called_within(Duration time) {
    pgpool.called.clear();
    for (const auto until = node.clock.now() + time; node.clock.now() < until;
         node.clock.sleep_for(Duration{1000}))
      health.poll();
    return pgpool.called;
  }
};

}  // namespace

TEST_CASE("servers that answer are left alone, silent ones are checked a second after the poll") {
  Checked world;
  CHECK(world.called_within(Duration{60000}).empty());
  Checked silent;
  silent.node.sql.silent = true;
  CHECK(silent.called_within(Duration{1000}).empty());
  CHECK(silent.called_within(Duration{1000}) == std::vector{0, 1, 2});
  // The check takes 9 seconds and is not disturbed. A server that stays silent is checked at
  // growing intervals.
  CHECK(silent.called_within(Duration{10000}).empty());
  CHECK(silent.called_within(Duration{2000}) == std::vector{0, 1, 2});
  CHECK(silent.called_within(Duration{20000}).empty());
}
