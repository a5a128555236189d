// The guard's life check, against hosts that fall silent on demand.
#include "node/act/pgpool/host_watch.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "fake_node.hpp"
#include "node/act/network/lost_hosts.hpp"
#include "node/act/records/arm_primary.hpp"

using namespace pgmahout;
using ports::Duration;

namespace {

struct FakeEcho : ports::Echo {
  std::set<std::string> dark;  // answer nothing
  std::set<std::string> deaf;  // drop calls, but take connections
  bool forbidden = false;
  int connections = 0;

  model::Result<void> call(const std::string& /*address*/) override {
    if (forbidden) return std::unexpected(model::Error{.what = "not allowed"});
    return {};
  }
  bool heard(const std::string& address) override {
    return !forbidden && !dark.contains(address) && !deaf.contains(address);
  }
  bool answers(const std::string& address, std::uint16_t /*port*/,
               const ports::Deadline& deadline) override {
    ++connections;
    if (!dark.contains(address)) return true;
    deadline.clock().sleep_for(deadline.remaining());
    return false;
  }
};

// One of three; node 0 leads first, and so notices first.
FakeNode node_of(std::size_t self) {
  FakeNode node;
  node.self = self;
  node.watchdog.address = node.cluster.nodes.at(self).address;
  for (auto& each : node.cluster.nodes) each.watchdog_priority = 128 - each.id;
  return node;
}

struct World {
  explicit World(std::size_t self = 0) : node(node_of(self)) {}

  FakeNode node;
  FakeEcho echo;
  FakeNode::Watchdog& watchdog = node.watchdog;
  act::Context context = node.context();
  act::HostWatch check{context, settings::timers_of(model::FailoverProfile::fast), echo};

  void look_for(Duration time) {
    const auto until = node.clock.now() + time;
    while (node.clock.now() < until) {
      check.poll();
      node.clock.sleep_for(Duration{100});
    }
  }
};

using ResolvedFacts = std::vector<std::string>;
const char* const kFirst = "192.0.2.2";
const char* const kSecond = "192.0.2.3";

}  // namespace

TEST_CASE("a silent host is reported after the deadtime, and again when it is back") {
  World world;
  world.look_for(Duration{10000});
  CHECK(world.watchdog.told.empty());
  CHECK(world.echo.connections == 0);
  world.echo.dark = {kFirst};
  world.look_for(Duration{1900});
  CHECK(world.watchdog.told.empty());
  world.look_for(Duration{700});
  CHECK(world.watchdog.told == ResolvedFacts{"1 lost"});
  CHECK(world.check.silent_for(Duration{3000}).empty());
  CHECK(world.node.shell.lines == ResolvedFacts{"sudo -n /bin/ss -K dst " + std::string(kFirst)});
  world.look_for(Duration{60000});
  CHECK(world.node.shell.lines.size() == 6);  // and after 1, 3, 7, 15 and 31 s
  CHECK(world.watchdog.told == ResolvedFacts{"1 lost"});
  CHECK(world.check.silent_for(Duration{3000}) == std::set<int>{1});
  world.echo.dark.clear();
  world.look_for(Duration{200});
  CHECK(world.watchdog.told == ResolvedFacts{"1 lost", "1 alive"});
  world.look_for(Duration{120000});
  CHECK(world.node.shell.lines.size() == 6);
}

TEST_CASE("the primary keeps its connections to a lost host until that one's copy has ended") {
  World world;
  REQUIRE(act::arm_primary(world.context, {.system_identifier = {7}, .timeline = {1}}).has_value());
  world.node.sql.copies = 2;
  world.look_for(Duration{1000});
  world.echo.dark = {kFirst};
  world.look_for(Duration{10000});
  CHECK(world.watchdog.told == ResolvedFacts{"1 lost"});
  CHECK(world.node.shell.lines.empty());
  world.node.sql.copies = 0;
  world.look_for(Duration{10000});
  CHECK(world.node.shell.lines.size() == 1);
}

TEST_CASE("a node without a running server keeps its connections only while it hears nobody") {
  World world;
  world.node.server.runs = false;
  world.look_for(Duration{1000});
  world.echo.dark = {kFirst, kSecond};
  world.look_for(Duration{10000});
  CHECK(world.node.shell.lines.empty());
  world.echo.dark = {kFirst};
  world.look_for(Duration{10000});
  CHECK(world.node.shell.lines == ResolvedFacts{"sudo -n /bin/ss -K dst " + std::string(kFirst)});
}

TEST_CASE("the next leader notices first, the others within a second") {
  const auto noticed_after = [](std::size_t self) {
    World world(self);
    world.look_for(Duration{1000});
    world.echo.dark = {"192.0.2.1"};
    const auto begun = world.node.clock.now();
    while (world.watchdog.told.empty()) world.look_for(Duration{100});
    return std::chrono::duration_cast<Duration>(world.node.clock.now() - begun);
  };
  const auto next_leader = noticed_after(1);
  const auto other = noticed_after(2);
  CHECK(other - next_leader >= Duration{300});
  CHECK(other - next_leader < Duration{1000});
}

TEST_CASE("an isolated node reports all other hosts as lost") {
  World world;
  world.look_for(Duration{1000});
  world.echo.dark = {kFirst, kSecond};
  world.look_for(Duration{4000});
  CHECK(world.watchdog.told == ResolvedFacts{"1 lost", "2 lost"});
}

TEST_CASE(
    "a host that was never heard, or that still accepts connections, is not reported as lost") {
  World world;
  world.echo.dark = {kFirst};
  world.look_for(Duration{20000});
  CHECK(world.watchdog.told.empty());
  world.echo.deaf = {kSecond};
  world.look_for(Duration{20000});
  CHECK(world.watchdog.told.empty());
  CHECK(world.echo.connections > 0);
}

TEST_CASE("a machine that was paused does not report answering hosts as lost") {
  World world;
  world.look_for(Duration{1000});
  world.echo.deaf = {kFirst, kSecond};
  world.node.clock.sleep_for(Duration{60000});
  world.check.poll();
  world.echo.deaf.clear();
  world.look_for(Duration{10000});
  CHECK(world.watchdog.told.empty());
}

TEST_CASE("a machine that may not send pings leaves the life check to Pgpool-II") {
  World world;
  world.echo.forbidden = true;
  world.look_for(Duration{20000});
  CHECK(world.watchdog.told.empty());
}

TEST_CASE("a report is repeated if the watchdog may have missed it, but not if it is not running") {
  World world;
  world.look_for(Duration{1000});
  world.echo.dark = {kFirst};
  world.watchdog.fails = model::ErrorKind::no_answer;
  world.look_for(Duration{5000});
  CHECK(world.watchdog.told.size() > 1);
  world.watchdog.fails = model::ErrorKind::failed;
  world.look_for(Duration{1000});
  world.watchdog.told.clear();
  world.look_for(Duration{5000});
  CHECK(world.watchdog.told.empty());
}

TEST_CASE("a restarted guard withdraws the reports of the previous guard") {
  World world;
  REQUIRE(act::note_lost_hosts(world.context, {2}).has_value());
  act::HostWatch later(world.context, settings::timers_of(model::FailoverProfile::fast),
                       world.echo);
  later.poll();
  CHECK(world.watchdog.told == ResolvedFacts{"2 alive"});
  CHECK(act::lost_hosts(world.context).empty());
}

TEST_CASE("only the leader's guard detaches silent nodes, and only once") {
  FakeNode node = node_of(2);
  const auto context = node.context();
  act::LostHostDetacher hand_over(context);
  using Ran = std::map<std::string, int>;
  const auto look_at = [&](const std::set<int>& silent) {
    node.shell.ran.clear();
    for (int count = 0; count < 20; ++count) {
      hand_over.poll(silent);
      node.clock.sleep_for(Duration{100});
    }
    Ran detached;
    for (const auto& each : node.shell.ran)
      if (each.starts_with("pcp_detach_node")) ++detached[each];
    return detached;
  };
  CHECK(look_at({}).empty());
  CHECK(node.shell.ran.empty());
  CHECK(look_at({0}).empty());  // it does not lead
  node.watchdog.status = "LEADER";
  CHECK(look_at({0}) == Ran{{"pcp_detach_node 0", 1}});
  CHECK(look_at({0, 1}) == Ran{{"pcp_detach_node 1", 1}});
  CHECK(look_at({0, 1}).empty());
  CHECK(look_at({}).empty());
  CHECK(look_at({0}) == Ran{{"pcp_detach_node 0", 1}});
  CHECK(look_at({}).empty());
  node.watchdog.quorum = "QUORUM ABSENT";
  CHECK(look_at({0}).empty());
}

TEST_CASE("detaching an unreachable node is repeated if Pgpool-II does not answer") {
  FakeNode node = node_of(2);
  const auto context = node.context();
  act::LostHostDetacher hand_over(context);
  node.watchdog.status = "LEADER";
  node.shell.hangs = true;
  hand_over.poll({0});
  node.clock.sleep_for(Duration{1000});
  node.shell.hangs = false;
  hand_over.poll({0});
  CHECK(node.shell.ran.back() == "pcp_detach_node 0");
}
