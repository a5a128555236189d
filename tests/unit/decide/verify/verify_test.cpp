#include "controller/decide/verify/verify.hpp"

#include <doctest/doctest.h>

#include <set>

#include "decide/verify/breaks.hpp"

using namespace pgmahout;
using test::Break;
using test::refused;
using test::World;

namespace {

std::vector<Break> all_breaks() {
  std::vector<Break> all;
  for (const auto& some : {test::node_breaks(), test::kernel_breaks(), test::postgresql_breaks(),
                           test::replication_breaks(), test::pgpool_breaks(),
                           test::watchdog_breaks(), test::patroni_breaks()})
    all.insert(all.end(), some.begin(), some.end());
  return all;
}

}  // namespace

TEST_CASE("a healthy cluster passes every check") {
  std::set<std::string> made;
  for (const auto stack : {model::Stack::pgpool, model::Stack::patroni}) {
    const World world(stack);
    CHECK(test::not_ok(world) == std::vector<std::string>{});
    CHECK(exit_code(world.verify()) == model::ExitCode::ok);
    for (const auto& check : world.verify().checks) made.insert(check.id);
  }
  CHECK(made.size() == decide::verification_rules().size());
}

TEST_CASE("each broken thing is seen by its check and by no other") {
  for (const Break& one : all_breaks()) {
    CAPTURE(one.what);
    World world(one.stack);
    one.act(world);
    std::vector<std::string> seen = test::not_ok(world);
    // A node that did not answer is "no answer" for all the others; its own test says so.
    if (!one.seen.empty() && one.seen.front() == "node.answers fail") seen.resize(1);
    CHECK(seen == one.seen);
  }
}

TEST_CASE("every check has a test that makes it fail") {
  std::set<std::string> broken{"postgresql.answers", "postgresql.one_primary", "pgpool.answers"};
  for (const Break& one : all_breaks())
    for (const std::string& seen : one.seen) broken.insert(seen.substr(0, seen.find(' ')));
  std::set<std::string> ids;
  for (const decide::Rule& rule : decide::verification_rules()) {
    CAPTURE(rule.id);
    CHECK(broken.contains(std::string(rule.id)));
    CHECK(ids.insert(std::string(rule.id)).second);
    CHECK_FALSE(rule.remedy.empty());
  }
}

TEST_CASE("a backend without connections yet is up") {
  World world;
  world.pgpool(2).backends[1].status = "waiting";
  CHECK(test::not_ok(world) == std::vector<std::string>{});
}

TEST_CASE("two primaries are split brain") {
  World world;
  world.server(1).state.in_recovery = false;
  const auto result = test::check(world, "postgresql.one_primary");
  CHECK(result.verdict == model::Verdict::fail);
  CHECK(result.evidence.size() == 3);
  CHECK(test::check(world, "postgresql.streaming").verdict == model::Verdict::skipped);
  CHECK(exit_code(world.verify()) == model::ExitCode::not_as_it_should_be);
}

TEST_CASE("a writer that lacks commits which a standby has confirmed is not the primary") {
  // postgres1 was promoted by hand at 0/1000, while postgres2 went on to stream from postgres3.
  World world;
  world.silence(2);
  auto& writer = world.server(0).state;
  writer.timeline = {2};
  writer.history = {.timeline = {2}, .ancestors = {{.from = {1}, .at = {0x1000}}}};
  auto& standby = world.server(1).state;
  standby.follows = "postgres3";
  standby.receive = {0x1000};
  CHECK(test::check(world, "postgresql.one_primary").verdict == model::Verdict::no_answer);
  standby.receive = {0x2000};
  CHECK(test::check(world, "postgresql.one_primary").verdict == model::Verdict::fail);
}

TEST_CASE("an idle logical slot is no orphan") {
  World world;
  world.server(0).slots.push_back({.name = "subscription", .logical = true});
  CHECK(test::not_ok(world).empty());
}

TEST_CASE("the timeline of a standby that receives nothing is not judged") {
  World world;
  world.server(1).state.receiving = false;
  CHECK(test::check(world, "postgresql.timeline").verdict == model::Verdict::skipped);
}

TEST_CASE("no primary is a failure when all answered") {
  World world;
  world.server(0).state.in_recovery = true;
  CHECK(test::check(world, "postgresql.one_primary").verdict == model::Verdict::fail);
}

TEST_CASE("no primary is not known while a node is silent") {
  World world;
  world.silence(0);
  CHECK(test::check(world, "postgresql.one_primary").verdict == model::Verdict::no_answer);
  CHECK(test::check(world, "postgresql.streaming").verdict == model::Verdict::no_answer);
  CHECK(test::check(world, "vip.holder").verdict == model::Verdict::no_answer);
}

TEST_CASE("an unreachable node counts as no answer, not as a failure, and has its own exit code") {
  World world;
  world.silence(2);
  const auto verification = world.verify();
  CHECK(count(verification, model::Verdict::fail) == 0);
  CHECK(test::check(world, "node.answers").evidence.front() == "postgres3: no answer within 10 s");
  CHECK(exit_code(verification) == model::ExitCode::no_answer);
  CHECK(to_int(exit_code(verification)) == 7);
}

TEST_CASE("a failure weighs more than an unreachable node") {
  World world;
  world.silence(2);
  world.node(0).files[0].mode = "0644";
  CHECK(exit_code(world.verify()) == model::ExitCode::not_as_it_should_be);
}

TEST_CASE("a stopped PostgreSQL fails once and the checks that need it are skipped") {
  World world;
  world.report(2).server = std::unexpected(refused());
  world.node(2).server_settings = std::unexpected(refused());
  CHECK(test::check(world, "postgresql.answers").verdict == model::Verdict::fail);
  CHECK(test::check(world, "postgresql.settings").verdict == model::Verdict::skipped);
  CHECK(count(world.verify(), model::Verdict::fail) == 1);
}

TEST_CASE("a stopped Pgpool-II fails once and the checks that need it are skipped") {
  World world;
  world.node(2).pgpool = std::unexpected(refused());
  world.node(2).watchdog = std::unexpected(refused());
  CHECK(test::check(world, "pgpool.answers").verdict == model::Verdict::fail);
  CHECK(test::check(world, "watchdog.heartbeat").verdict == model::Verdict::skipped);
  CHECK(test::check(world, "watchdog.answers").verdict == model::Verdict::skipped);
  CHECK(count(world.verify(), model::Verdict::fail) == 1);
}

TEST_CASE("PostgreSQL's own spelling of a value, or a session's override, is not drift") {
  World world;
  world.expectation.nodes["postgres1"].postgresql["datestyle"] = "iso, mdy";
  world.expectation.nodes["postgres1"].postgresql["statement_timeout"] = "0";
  auto& live = world.settings(0).parameters;
  live["datestyle"] = {.value = "ISO, MDY", .type = "string"};
  live["statement_timeout"] = {
      .value = "5000", .unit = "ms", .type = "integer", .source = "client"};
  CHECK(test::not_ok(world).empty());
  live["datestyle"].value = "ISO, DMY";
  CHECK(test::not_ok(world) == std::vector<std::string>{"postgresql.settings fail"});
}

TEST_CASE("a pause of automatic failover is reported with its reason, whatever its record has") {
  World world;
  world.report(1).pause = model::Pause{"a new switch", "2026-03-01T12:00:00.123Z"};
  world.report(2).pause = model::parse_pause("{}");
  CHECK(test::check(world, "failover.paused").evidence ==
        std::vector<std::string>{
            "postgres2: automatic failover is paused since 2026-03-01T12:00:00.123Z: a new switch",
            "postgres3: automatic failover is paused no reason is noted"});
}

TEST_CASE("asynchronous replication needs no synchronous standby") {
  World world;
  world.cluster.replication.synchronous = model::Synchronous::off;
  world.server(0).synchronous_names = "";
  CHECK(test::not_ok(world).empty());
}

TEST_CASE("the evidence has a fence's reason, and the expected synchronous names") {
  World world;
  world.report(2).fence = model::Fence{.reason = "postgres1 is primary"};
  CHECK(test::check(world, "node.fence").evidence ==
        std::vector<std::string>{"postgres3: it is fenced: postgres1 is primary"});
  world.server(0).synchronous_names = "";
  CHECK(test::check(world, "postgresql.synchronous").evidence ==
        std::vector<std::string>{"postgres1: synchronous_standby_names is empty, not ANY 1 "
                                 "(\"postgres2\", \"postgres3\")"});
}

TEST_CASE("both sides of the race between a fence and a promotion are reported in seconds") {
  World world;
  const std::string held =
      "cut off, postgres1 has stopped after 15 s at the slowest (wd_heartbeat_deadtime + "
      "wd_interval + fence_after + stop_bound); postgres1 is promoted after 16 s at the earliest "
      "(promotion_wait)";
  CHECK(test::check(world, "failover.timers").evidence == std::vector<std::string>{held});
  world.node(1).guard_timers->promotion_wait_ms = 15500;
  CHECK(test::check(world, "failover.timers").verdict == model::Verdict::ok);
  world.pgpool(2).parameters["wd_heartbeat_deadtime"] = "1min";
  const auto result = test::check(world, "failover.timers");
  CHECK(result.evidence.front().starts_with("cut off, postgres3 has stopped after 65 s"));
  CHECK(result.evidence.front().contains("; postgres2 is promoted after 15.5 s"));
  CHECK(result.evidence.back() == "with less than 0.5 s between, both may accept writes at once");
}

TEST_CASE("any ping_group_range that includes a group of postgres is enough") {
  World world;
  world.node(1).kernel[model::kPingGroups] = "114 114";
  CHECK(test::not_ok(world).empty());
  world.node(1).kernel[model::kPingGroups] = "115 116";
  CHECK(test::check(world, "node.ping_group")
            .evidence.front()
            .starts_with("postgres2: net.ipv4.ping_group_range is 115 116, not 0 2147483647 as in "
                         "/etc/sysctl.d/61-pgmahout-network.conf: "));
}

TEST_CASE("warnings do not fail") {
  World world;
  world.settings(1).auto_parameters.emplace_back("work_mem");
  CHECK(exit_code(world.verify()) == model::ExitCode::ok);
}

TEST_CASE("heartbeats may be late on a busy machine, missing ones may not") {
  World world;
  for (const std::int64_t heard : {4, 5, 6}) {
    world.node(1).heartbeat.heard = heard;
    CHECK(test::check(world, "watchdog.heartbeat").verdict == model::Verdict::ok);
  }
  world.node(1).heartbeat.heard = 3;
  CHECK(test::check(world, "watchdog.heartbeat").verdict == model::Verdict::fail);
}

TEST_CASE("only the fault of Pgpool-II 4.6.0 to 4.6.2 excuses heartbeats that are not heard") {
  World world;
  world.cluster.pgpool.version = {4, 6, 0};
  world.node(1).heartbeat.heard = 0;
  CHECK(test::check(world, "watchdog.heartbeat").verdict == model::Verdict::fail);
  world.node(1).heartbeat.bound_to = {"127.0.0.1"};
  CHECK(test::check(world, "watchdog.heartbeat").verdict == model::Verdict::skipped);
  world.cluster.pgpool.version = {4, 6, 3};
  CHECK(test::check(world, "watchdog.heartbeat").verdict == model::Verdict::fail);
}

TEST_CASE("with two nodes one heartbeat is enough, but none fails") {
  World world;
  world.cluster.nodes.pop_back();
  world.node(1).heartbeat.heard = 1;
  CHECK(test::check(world, "watchdog.heartbeat").verdict == model::Verdict::ok);
  world.node(1).heartbeat.heard = 0;
  CHECK(test::check(world, "watchdog.heartbeat").verdict == model::Verdict::fail);
}

TEST_CASE("before 4.2 there is no pgpool_node_id to judge") {
  World world;
  world.cluster.pgpool.version = {4, 1, 0};
  world.node(0).pgpool_node_id.clear();
  CHECK(test::check(world, "pgpool.node_id").verdict == model::Verdict::ok);
}
