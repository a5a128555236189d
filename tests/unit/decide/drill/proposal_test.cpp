#include <doctest/doctest.h>

#include <algorithm>

#include "controller/decide/drill/drill_proposal.hpp"
#include "decide/reported.hpp"

using namespace pgmahout;
using model::DrillScenario;

namespace {

model::Proposal drill_of(const Reported& world, DrillScenario scenario = DrillScenario::crash) {
  return decide::propose_drill(
      {.cluster = world.cluster, .reports = world.reports, .scenario = scenario});
}

// The texts of the failed preconditions.
std::vector<std::string> unmet(const Reported& world) {
  std::vector<std::string> odd;
  for (const auto& condition : drill_of(world).preconditions)
    if (!condition.holds) odd.push_back(condition.what);
  return odd;
}

}  // namespace

TEST_CASE("a healthy cluster allows a drill, and each scenario picks its victim") {
  Reported world;
  world.node(0).watchdog->leader = false;
  world.node(2).watchdog->leader = true;
  for (auto id : {0, 1, 2}) world.node(id).watchdog->leader_host = "192.0.2.3";
  world.node(0).holds_vip = false;
  world.node(2).holds_vip = true;
  CHECK(drill_of(world).allowed());
  CHECK(drill_of(world).from == "n0");
  CHECK(drill_of(world, DrillScenario::leader).from == "n2");
  CHECK(drill_of(world).to.empty());
  CHECK(drill_of(world, DrillScenario::switchover).to == "n1");
}

TEST_CASE("each obstacle to a drill has its own message") {
  CHECK(unmet({}).empty());
  const auto broken = [](auto&& breaking, const std::string& words) {
    Reported world;
    breaking(world);
    const auto odd = unmet(world);
    CHECK_MESSAGE(std::ranges::any_of(odd, [&](const auto& what) { return what.contains(words); }),
                  words);
  };
  broken([](auto& world) { world.silence(2); }, "every node answers");
  broken([](auto& world) { world.stop(0); }, "exactly one node is primary");
  broken([](auto& world) { world.forget(2); }, "every other node streams");
  broken([](auto& world) { world.node(1).fence = model::Fence{}; }, "no node is fenced");
  broken([](auto& world) { world.node(2).units.clear(); }, "run on every node");
  broken([](auto& world) { world.node(0).watchdog->quorum = false; }, "with a quorum");
  broken([](auto& world) { world.node(0).beliefs->at(2).up = false; },
         "knows the role of every node");
  broken([](auto& world) { world.node(1).pause = model::Pause{}; }, "failover is on");
  broken([](auto& world) { world.server(1).state.in_turn = true; }, "no failover is at work");
  broken([](auto& world) { world.server(1).replay_paused = true; }, "pgmahout status finds");
}

TEST_CASE("any status finding above a note forbids a drill") {
  Reported odd;
  odd.server(1).replay_paused = true;
  CHECK_FALSE(drill_of(odd).allowed());
  CHECK(decide::complaints_of(odd.cluster, odd.reports) ==
        std::vector<std::string>{"n1: its replay is paused"});
  Reported noted;
  noted.server(0).slots.front().active = false;
  CHECK(drill_of(noted).allowed());
}

TEST_CASE("a cluster of two is not broken") {
  Reported world;
  world.cluster.nodes.pop_back();
  world.reports.nodes.pop_back();
  world.server(0).standbys.pop_back();
  const auto odd = unmet(world);
  CHECK(std::ranges::find(odd, "the cluster has three nodes or more") != odd.end());
}
