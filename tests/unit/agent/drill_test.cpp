#include <doctest/doctest.h>

#include <set>

#include "controller/agent/drill/breaks.hpp"
#include "controller/agent/drill/observer.hpp"
#include "text.hpp"

using namespace pgmahout;

TEST_CASE("every drill scenario is in the table once for each stack, with its steps") {
  for (const auto stack : {model::Stack::pgpool, model::Stack::patroni}) {
    const model::Cluster cluster{.stack = stack};
    std::set<model::DrillScenario> seen;
    for (const auto& row : agent::break_table()) {
      if (!model::applies(row.only, cluster)) continue;
      CHECK(seen.insert(row.scenario).second);
      CHECK(agent::break_row(cluster, row.scenario).what == row.what);
      CHECK(agent::drill_steps(cluster, row.scenario, 1, ports::Duration{0}).size() >= 5);
    }
    CHECK(seen.size() == 5);
    CHECK(agent::break_row(cluster, model::DrillScenario::leader)
              .what.contains(model::traits_of(cluster).manager));
  }
  CHECK(agent::drill_steps({}, model::DrillScenario::partition, 3, ports::Duration{30000}).back() ==
        "again, 3 times in all");
}

TEST_CASE("a partition keeps the loopback device and the drill's own connection open") {
  const auto rules = agent::partition_rules("192.0.2.7 50022 192.0.2.1 2222\n");
  REQUIRE(rules);
  CHECK(contains(*rules, "ip saddr 192.0.2.7 tcp dport 2222 accept"));
  CHECK(contains(*rules, "ip daddr 192.0.2.7 tcp sport 2222 accept"));
  CHECK(contains(*rules, "table inet pgmahout_drill {\n"));
  CHECK(contains(*agent::partition_rules("2001:db8::7 50022 2001:db8::1 22"),
                 "ip6 saddr 2001:db8::7 tcp dport 22 accept"));
}

TEST_CASE("a malformed SSH_CONNECTION produces no rule") {
  for (const auto* said : {"", "192.0.2.7", "192.0.2.7 1 192.0.2.1", "192.0.2.7 1 192.0.2.1 0",
                           "192.0.2.7 1 192.0.2.1 22x", "a;drop 1 192.0.2.1 22"})
    CHECK_FALSE(agent::partition_rules(said));
}

TEST_CASE("a watching agent's message is a sample or a commit, timed by its arrival") {
  agent::Seen seen;
  agent::take_sample(seen, {{"role", "standby"}, {"streams", true}, {"vip", true}}, 2, 1000);
  agent::take_sample(seen, {{"committed", {{"took_us", 7400}, {"timeline", 3}}}}, 1, 2000);
  REQUIRE(seen.samples.size() == 1);
  CHECK(seen.samples[0] == model::NodeSample{2, 1000, model::SeenRole::standby, true, true});
  REQUIRE(seen.commits.size() == 1);
  CHECK(seen.commits[0] == model::NodeCommit{1, 1993, 2000, 3});
}

TEST_CASE("messages of another version are ignored") {
  agent::Seen seen;
  for (const char* said : {"[]", "3", R"({"role":"king"})", R"({"role":4})",
                           R"({"committed":true})", R"({"step":"x"})"})
    agent::take_sample(seen, nlohmann::json::parse(said), 0, 1);
  CHECK(seen.samples.empty());
  CHECK(seen.commits.empty());
}
