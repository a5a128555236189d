#include "node/act/self_check/report_self.hpp"

#include <doctest/doctest.h>

#include "fake_node.hpp"
#include "node/act/journal.hpp"
#include "node/act/pgpool/pcp.hpp"

using namespace pgmahout;

TEST_CASE("the last primary change is read from the journal") {
  const std::string one =
      R"({"at":"2026-03-01T12:00:00.000Z","certificate":"failover","from":"n0","to":"n1","loss":"none"})";
  const std::string other = R"({"at":"2026-03-01T13:00:00.000Z","step":"fence","node":"n1"})";
  CHECK_FALSE(act::last_change_in(""));
  CHECK_FALSE(act::last_change_in(other + "\n"));
  for (const std::string& journal :
       {one, one + "\n", one + "\n" + other + "\n", "no JSON\n" + one + "\n{\"certificate\": to",
        "\n\n" + one + "\n\n"}) {
    const auto change = act::last_change_in(journal);
    REQUIRE(change);
    CHECK(change->from == "n0");
    CHECK(change->to == "n1");
    CHECK(change->loss == "none");
  }
}

TEST_CASE("a node whose services do not answer still returns a report") {
  FakeNode node;
  node.sql.silent = true;
  node.shell.hangs = node.watchdog.hangs = true;
  node.store.records["fence.json"] = R"({"reason":"replaced"})";
  const auto report = act::report_self(node.context());
  REQUIRE_FALSE(report.server);
  CHECK(report.server.error().kind == model::ErrorKind::no_answer);
  CHECK_FALSE(report.watchdog);
  CHECK_FALSE(report.beliefs);
  CHECK(report.postmaster);
  REQUIRE(report.fence);
  CHECK(report.fence->reason == "replaced");
}

TEST_CASE("a report has Pgpool-II's view of each node") {
  FakeNode node;
  node.shell.down_at[act::kLoopback] = "2";
  node.sql.silent = true;
  const auto report = act::report_self(node.context());
  REQUIRE(report.beliefs);
  REQUIRE(report.beliefs->size() == 3);
  CHECK(report.beliefs->at(1).up);
  CHECK_FALSE(report.beliefs->at(2).up);
}

TEST_CASE("systemd is asked about the other units only on request") {
  const auto asked = [](observe::Units units) {
    FakeNode node;
    node.sql.silent = true;
    (void)act::report_own_side(node.context(), units);
    return fmt::format("{}", fmt::join(node.shell.lines, "\n"));
  };
  CHECK(asked(observe::Units::of_failover).contains("pgmahout-heal.service"));
  CHECK_FALSE(asked(observe::Units::of_failover).contains("pgmahout-proxy.service"));
  CHECK(asked(observe::Units::all).contains("pgmahout-proxy.service"));
}
