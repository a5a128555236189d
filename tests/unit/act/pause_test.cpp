#include "node/act/pause.hpp"

#include <doctest/doctest.h>

#include "fake_node.hpp"
#include "node/act/pgpool/automatic_failover.hpp"
#include "node/act/pgpool/host_watch.hpp"
#include "node/act/self_check/report_self.hpp"
#include "node/act/switchover.hpp"

using namespace pgmahout;

TEST_CASE("a pause lasts until it is lifted") {
  FakeNode node;
  const auto context = node.context();
  CHECK_FALSE(act::is_paused(context));
  CHECK(*act::pause(context, model::kByPerson, "a new switch"));
  CHECK(act::is_paused(context));
  CHECK_FALSE(*act::pause(context, model::kByPerson, "another reason"));
  CHECK((**act::read_pause(context)).reason == "a new switch");
  CHECK(act::report_self(context).pause->reason == "a new switch");
  CHECK(*act::resume(context));
  CHECK_FALSE(act::is_paused(context));
  CHECK_FALSE(*act::resume(context));
}

TEST_CASE("a pause keeps its first owner, whatever its reason says") {
  FakeNode node;
  REQUIRE(act::pause(node.context(), model::kByPerson, "the primary restarts in place"));
  REQUIRE(act::pause(node.context(), model::kByRestart, "the primary restarts in place"));
  CHECK(act::is_paused_by(node.context(), model::kByPerson));
}

TEST_CASE("a pause that 0.3.0 has left gets its owner from its reason") {
  const auto owner = [](const std::string& reason) {
    return model::parse_pause(R"({"since":"","reason":")" + reason + "\"}").owner;
  };
  CHECK(owner("the primary restarts in place") == model::kByRestart);
  CHECK(owner("the cluster goes back to 2026-01-01") == model::kByRestore);
  CHECK(owner("a new switch") == model::kByPerson);
}

TEST_CASE("a pause fails if its record cannot be written") {
  FakeNode node;
  node.store.full = true;
  CHECK_FALSE(act::pause(node.context(), model::kByPerson, "why"));
  CHECK_FALSE(act::is_paused(node.context()));
}

TEST_CASE("an unreadable pause record still counts as a pause") {
  FakeNode node;
  node.store.records[model::kPauseRecord] = "torn";
  CHECK(act::is_paused(node.context()));
  CHECK(*act::resume(node.context()));
}

TEST_CASE("no standby is promoted during a pause") {
  FakeNode node;
  REQUIRE(act::pause(node.context(), model::kByPerson, ""));
  const auto done = act::automatic_failover(node.context(), {.node_id = 1, .new_main_id = 0});
  REQUIRE_FALSE(done);
  CHECK(done.error().kind == model::ErrorKind::refused);
  CHECK(done.error().hint.contains("resume"));
}

TEST_CASE("a failover of a node that the cluster lacks does nothing") {
  FakeNode node;
  CHECK(act::automatic_failover(node.context(), {.node_id = 7, .new_main_id = 0}).has_value());
}

TEST_CASE("a primary that has only run out of connections is not fenced") {
  const auto is_ordered_to_stop = [](bool crowded) {
    FakeNode node;
    node.sql.standbys = {"n1", "n2"};
    node.sql.crowded = crowded;
    const auto done = act::automatic_failover(
        node.context(), {.node_id = 0, .new_main_id = 1, .old_primary_id = 0});
    REQUIRE_FALSE(done);
    CHECK(done.error().what.contains("run out of connections") == crowded);
    return std::ranges::any_of(node.shell.lines,
                               [](const auto& line) { return line.ends_with("/node"); });
  };
  CHECK(is_ordered_to_stop(false));
  CHECK_FALSE(is_ordered_to_stop(true));
}

TEST_CASE("no silent host is detached during a pause") {
  const auto told = [](bool paused) {
    FakeNode node;
    node.watchdog.status = "LEADER";
    const auto context = node.context();
    if (paused) REQUIRE(act::pause(context, model::kByPerson, ""));
    act::LostHostDetacher(context).poll({1});
    return std::ranges::any_of(
        node.shell.ran, [](const auto& line) { return line.starts_with("pcp_detach_node"); });
  };
  CHECK(told(false));
  CHECK_FALSE(told(true));
}

TEST_CASE("a switchover is sent only to the leading Pgpool-II") {
  FakeNode node;
  const auto context = node.context();
  const auto& nodes = context.cluster.nodes;
  const auto done = act::switch_over(context, nodes[0], &nodes[1], [](const std::string&) {});
  REQUIRE_FALSE(done.has_value());
  CHECK(done.error().kind == model::ErrorKind::refused);
  CHECK(std::ranges::none_of(node.shell.lines,
                             [](const auto& line) { return line.contains("pcp_promote_node"); }));
}
