#include "observe/inspection_json.hpp"

#include <doctest/doctest.h>
#include <fmt/ranges.h>

#include "decide/verify/world.hpp"

using namespace pgmahout;

TEST_CASE("a node's inspection survives a JSON round trip") {
  test::World world;
  world.node(1).watchdog = std::unexpected(model::Error{
      .kind = model::ErrorKind::no_answer, .what = "silent", .node = "postgres2", .hint = "ask"});
  for (const auto& node : world.cluster.nodes) {
    const auto document = observe::inspection_to_json(world.node(node.id));
    const auto back = observe::inspection_from_json(nlohmann::json::parse(document.dump()));
    REQUIRE(back);
    CHECK(observe::inspection_to_json(*back) == document);
    world.inspection.nodes.at(node.name) = *back;
  }
  CHECK(test::check(world, "watchdog.answers").verdict == model::Verdict::no_answer);
  CHECK(test::check(world, "postgresql.lag").verdict == model::Verdict::ok);
  CHECK(test::check(world, "vip.logins").verdict == model::Verdict::ok);
  for (const char* rule : {"node.gate", "node.tcp_retries", "node.ping_group", "node.linger"})
    CHECK(test::check(world, rule).verdict == model::Verdict::ok);
}

TEST_CASE("equipment is compared among the nodes that report it") {
  test::World world;
  world.node(0).equipment["extension"] = {"a", "b", "c", "d", "e", "f", "g", "plpgsql"};
  world.node(0) = observe::inspection_from_json(observe::inspection_to_json(world.node(0))).value();
  world.node(2).equipment.clear();
  const auto evidence = test::check(world, "node.equipment").evidence;
  REQUIRE(evidence.size() == 4);
  CHECK(evidence[0].ends_with("2: lacks another node's extension: a, b, c, d, e, and 2 more"));
  CHECK(evidence[1].ends_with("3: could not list every extension"));
}

TEST_CASE("a value in pages does not run into its unit") {
  test::World world;
  auto& live = world.settings(1).parameters["work_mem"];
  live.value = "25600";
  live.unit = "8kB";
  CHECK(fmt::to_string(fmt::join(test::check(world, "postgresql.settings").evidence, ""))
            .contains("25600 * 8kB"));
}

TEST_CASE("a mount that hangs on every node does not make their directories look alike") {
  test::World world;
  for (int id = 0; id < 3; ++id) world.node(id).equipment.erase("empty directory");
  CHECK(test::check(world, "node.equipment").verdict == model::Verdict::skipped);
}

TEST_CASE("an answer of another version is an error, not a crash") {
  auto document = observe::inspection_to_json(test::World().node(0));
  document.erase("heartbeat");
  const auto result = observe::inspection_from_json(document);
  REQUIRE_FALSE(result);
  CHECK(result.error().what.find("heartbeat") != std::string::npos);
  CHECK_FALSE(observe::inspection_from_json("text"));
}

TEST_CASE("numbers out of range are an error") {
  const auto document = observe::inspection_to_json(test::World().node(0));
  for (const auto& wild : {nlohmann::json(1e300), nlohmann::json(-1.5), nlohmann::json(7)}) {
    auto other = document;
    other["facts"]["os_family"] = wild;
    CHECK_FALSE(observe::inspection_from_json(other));
    CHECK_FALSE(observe::facts_from_json(other["facts"]));
  }
  auto late = document;
  late["heartbeat"]["heard"] = 1e300;
  CHECK_FALSE(observe::inspection_from_json(late));
}
