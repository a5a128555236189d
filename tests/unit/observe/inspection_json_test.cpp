#include "observe/inspection_json.hpp"

#include <doctest/doctest.h>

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

TEST_CASE("an inspection has the fields that older controllers require") {
  test::World world;
  world.report(0).fence = model::Fence{};
  world.report(0).pause = model::Pause{"a new switch", "noon"};
  world.report(0).test_restore = model::TestRestoreNote{.at = "midnight", .wrong = "a checksum"};
  world.server(0).standbys[0].lag_bytes = 64;
  world.server(0).slots[0].logical = true;
  const auto answer = observe::inspection_to_json(world.node(0));
  CHECK(answer.at("agent_version") == "0.1.0");
  CHECK(answer.at("units").size() == 5);
  CHECK(answer.at("fenced") == "no reason is noted");
  CHECK(answer.at("paused") == "since noon: a new switch");
  CHECK(answer.at("backups") ==
        nlohmann::json{{"made", ""}, {"tried", "midnight"}, {"trial_wrong", "a checksum"}});
  const auto& server = answer.at("postgresql").at("value");
  CHECK(server.at("in_recovery") == false);
  CHECK(server.at("server_version") == "15.20");
  CHECK(server.at("version_number") == 150020);
  CHECK(server.at("system_identifier") == "7412345678901234567");
  CHECK(server.at("timeline") == 1);
  CHECK(server.at("replication").at(0) == nlohmann::json{{"application_name", "postgres2"},
                                                         {"state", "streaming"},
                                                         {"sync_state", "async"},
                                                         {"replay_lag_bytes", 64}});
  CHECK(server.at("slots").at(0) == nlohmann::json{{"name", world.cluster.nodes[1].slot_name},
                                                   {"physical", false},
                                                   {"active", true},
                                                   {"temporary", false},
                                                   {"wal_status", "reserved"}});

  world.server(1).state.receiving = false;
  CHECK(observe::inspection_to_json(world.node(1))["postgresql"]["value"]["timeline"] == 0);
  world.report(2).server = std::unexpected(model::Error{.what = "refused"});
  CHECK(observe::inspection_to_json(world.node(2))["postgresql"]["error"]["what"] == "refused");
}

TEST_CASE("an older agent's logical slot is known as such") {
  test::World world;
  world.server(0).slots.push_back({.name = "subscription", .logical = true});
  auto older = observe::inspection_to_json(world.node(0));
  for (auto& slot : older["report"]["server"]["value"]["slots"]) slot.erase("logical");
  world.node(0) = observe::inspection_from_json(older).value();
  CHECK_FALSE(world.server(0).slots.front().logical);
  CHECK(world.server(0).slots.back().logical);
}

TEST_CASE("internal ports are not judged if an older agent does not report them") {
  auto document = observe::inspection_to_json(test::World().node(0));
  CHECK(observe::inspection_from_json(document)->internal_ports_closed == true);
  document.erase("internal_ports_closed");
  test::World world;
  world.node(0) = observe::inspection_from_json(document).value();
  CHECK_FALSE(world.node(0).internal_ports_closed);
  CHECK(test::check(world, "node.internal_ports").verdict == model::Verdict::ok);
}

TEST_CASE("equipment is compared among the nodes that report it") {
  test::World world;
  world.node(0).equipment["extension"] = {"a", "b", "c", "d", "e", "f", "g", "plpgsql"};
  world.node(0) = observe::inspection_from_json(observe::inspection_to_json(world.node(0))).value();
  auto older = observe::inspection_to_json(world.node(2));
  older.erase("equipment");
  world.node(2) = observe::inspection_from_json(older).value();
  const auto evidence = test::check(world, "node.equipment").evidence;
  REQUIRE(evidence.size() == 4);
  CHECK(evidence[0].ends_with("2: lacks another node's extension: a, b, c, d, e, and 2 more"));
  CHECK(evidence[1].ends_with("3: could not list every extension"));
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
