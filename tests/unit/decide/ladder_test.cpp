#include <doctest/doctest.h>

#include "node/decide/client_ladder.hpp"
#include "node/decide/standby_progress.hpp"
#include "node/observe/commit_probe.hpp"

using namespace pgmahout;
using decide::HelperStep;
using decide::OwnAnswer;
using decide::PrimaryStep;
using decide::StandbyStep;
using model::Probe;

namespace {

model::PortOutcome port_failing(Probe probe, std::int64_t ms, bool passes_elsewhere = false) {
  return {.probe = probe, .reason = "why", .failing_ms = ms, .passes_elsewhere = passes_elsewhere};
}

// Both standbys are ready, and have been for long.
decide::PrimaryQuestion primary_whose_probe(const model::PortOutcome& server) {
  decide::PrimaryQuestion question{.ports = {.server = server},
                                   .others = 2,
                                   .ready = 2,
                                   .has_candidate = true,
                                   .has_open_candidate = true,
                                   .standby_runs = true,
                                   .unchanged_ms = 60000};
  question.replication.confirmations = 1;
  return question;
}

decide::StandbyQuestion standby_that_stands_still(OwnAnswer answer) {
  return {.answer = answer,
          .still_ms = 60000,
          .may_copy = true,
          .has_primary = true,
          .has_source = true,
          .others_confirm = true};
}

}  // namespace

TEST_CASE("a helper is blamed only if the same probe passes without it") {
  const auto step = [](const decide::HelperQuestion& question) { return decide_helper(question); };
  const auto hung = port_failing(Probe::silent, 6000);
  CHECK(step({}) == HelperStep::nothing);
  CHECK(step({.ports = {.pooler = hung}}) == HelperStep::restart_pooler);
  CHECK(step({.ports = {.pooler = port_failing(Probe::silent, 5999)}}) == HelperStep::nothing);
  CHECK(step({.ports = {.writes = hung}, .proxy_answers = false}) == HelperStep::restart_proxy);
  CHECK(step({.ports = {.writes = port_failing(Probe::fails, 6000, true)}}) ==
        HelperStep::reload_proxy);
  CHECK(step({.ports = {.handover = hung}}) == HelperStep::reload_proxy);
  CHECK(step({.ports = {.pgpool = port_failing(Probe::silent, 20000, true)}}) ==
        HelperStep::restart_pgpool);
  CHECK(step({.ports = {hung, hung, hung, hung, hung, hung}}) == HelperStep::nothing);
}

TEST_CASE(
    "a Pgpool-II that was stopped is not started, and one that lags behind a failover gets time") {
  for (const auto& port :
       {port_failing(Probe::absent, 60000, true), port_failing(Probe::fails, 19999, true)})
    CHECK(decide::decide_helper({.ports = {.pgpool = port}}) == HelperStep::nothing);
}

TEST_CASE("of Pgpool-IIs that all fail, one is restarted if the servers are not to blame") {
  decide::HelperQuestion question{.ports = {.pgpool = port_failing(Probe::fails, 20000)},
                                  .tries_first = true};
  REQUIRE(decide::decide_helper(question) == HelperStep::restart_pgpool);
  SUBCASE("another node tries") { question.tries_first = false; }
  SUBCASE("the primary is full") { question.ports.writes = port_failing(Probe::declined, 20000); }
  SUBCASE("it waits, as for a lock") { question.ports.pgpool.probe = Probe::silent; }
  CHECK(decide::decide_helper(question) == HelperStep::nothing);
}

TEST_CASE("the address moves only to a node that does better, and overload turns no client away") {
  CHECK(decide::judge_door({.pooler = port_failing(Probe::silent, 6000, true)}) ==
        decide::DoorVerdict{.is_worse = true, .turns_away = true});
  CHECK(decide::judge_door({.writes = port_failing(Probe::silent, 60000)}) ==
        decide::DoorVerdict{});
  CHECK(decide::judge_door({.writes = port_failing(Probe::absent, 6000)}) ==
        decide::DoorVerdict{.turns_away = true});
  CHECK(decide::judge_door({.pooler = port_failing(Probe::untested, 60000, true)}) ==
        decide::DoorVerdict{});
}

TEST_CASE("a primary whose commits wait steps down only if a failover can follow") {
  auto question = primary_whose_probe(port_failing(Probe::waits, 20000));
  REQUIRE(decide_primary(question).step == PrimaryStep::step_down);
  SUBCASE("it has not waited long") { question.ports.server.failing_ms = 19999; }
  SUBCASE("a standby is away") { question.ready = 1; }
  SUBCASE("no standby may lead") { question.has_candidate = false; }
  SUBCASE("a standby is catching up") { question.unchanged_ms = 1000; }
  SUBCASE("its disk hangs") { question.disk_hangs = true; }
  CHECK(decide_primary(question).step == PrimaryStep::nothing);
}

TEST_CASE("a primary that writes WAL is left alone, however long our login hangs") {
  auto question = primary_whose_probe(port_failing(Probe::silent, 600000, true));
  question.wal_still_ms = 19999;
  CHECK(decide_primary(question).step == PrimaryStep::nothing);
  question.wal_still_ms = 20000;
  CHECK(decide_primary(question).step == PrimaryStep::step_down);
}

TEST_CASE(
    "a primary is not replaced for a setting, a limit, or an error that the standbys have too") {
  for (const auto& port :
       {port_failing(Probe::declined, 60000, true), port_failing(Probe::untested, 60000, true),
        port_failing(Probe::absent, 60000, true), port_failing(Probe::fails, 60000)})
    CHECK(decide_primary(primary_whose_probe(port)).step == PrimaryStep::nothing);
}

TEST_CASE("a failing primary that nobody can replace is restarted in place") {
  auto question = primary_whose_probe(port_failing(Probe::fails, 20000, true));
  question.ready = 1;
  CHECK(decide_primary(question).step == PrimaryStep::restart);
}

TEST_CASE("a primary that no port leads to is switched over, to a node that they would lead to") {
  auto question = primary_whose_probe({});
  question.ports.handover = question.ports.writes = port_failing(Probe::absent, 20000);
  REQUIRE(decide_primary(question).step == PrimaryStep::switch_over);
  SUBCASE("no other node is better") { question.has_open_candidate = false; }
  SUBCASE("another node's port leads to it") { question.ports.writes.passes_elsewhere = true; }
  CHECK(decide_primary(question).step == PrimaryStep::nothing);
}

TEST_CASE("a primary on a full disk steps down, but only for a node that has room") {
  auto question = primary_whose_probe(port_failing(Probe::declined, 20000));
  question.disk_is_full = true;
  CHECK(decide_primary(question).step == PrimaryStep::step_down);
  question.has_open_candidate = false;
  CHECK(decide_primary(question).step == PrimaryStep::nothing);
}

TEST_CASE("a standby that stands still is restarted, then copied, then left to a person") {
  for (const auto answer :
       {OwnAnswer::stopped, OwnAnswer::silent, OwnAnswer::fails, OwnAnswer::answers}) {
    auto question = standby_that_stands_still(answer);
    CHECK(decide_standby(question) == StandbyStep::restart);
    question.was_restarted = true;
    CHECK(decide_standby(question) == StandbyStep::copy);
    question.was_copied = true;
    CHECK(decide_standby(question) == StandbyStep::give_up);
    question.still_ms = 0;
    CHECK(decide_standby(question) == StandbyStep::wait);
  }
}

TEST_CASE("a standby that starts again and again gets nowhere, though it moves") {
  auto question = standby_that_stands_still(OwnAnswer::silent);
  question.still_ms = 0;
  question.starts = 5;
  question.was_restarted = true;
  CHECK(decide_standby(question) == StandbyStep::copy);
}

TEST_CASE("no standby is copied without leave, or from a primary in doubt") {
  auto question = standby_that_stands_still(OwnAnswer::stopped);
  question.was_restarted = true;
  SUBCASE("the inventory forbids it") { question.may_copy = false; }
  SUBCASE("the primary is in doubt") { question.has_source = false; }
  SUBCASE("there is no primary") { question.has_primary = false; }
  CHECK(decide_standby(question) != StandbyStep::copy);
}

TEST_CASE("a standby with a damaged page is copied while commits go on without it") {
  auto question = standby_that_stands_still(OwnAnswer::damaged);
  question.still_ms = 0;
  CHECK(decide_standby(question) == StandbyStep::copy);
  question.others_confirm = false;
  CHECK(decide_standby(question) == StandbyStep::wait);
}

TEST_CASE("a damaged standby that stands still is copied without a restart") {
  auto question = standby_that_stands_still(OwnAnswer::answers);
  question.is_beyond_restart = true;
  question.others_confirm = false;
  CHECK(decide_standby(question) == StandbyStep::copy);
  question.has_source = false;
  CHECK(decide_standby(question) == StandbyStep::restart);
}

TEST_CASE("an error about our own role says nothing of the clients") {
  const auto probe = [](const char* sqlstate) {
    return observe::probe_with({.what = "x", .sqlstate = sqlstate});
  };
  CHECK(probe("28P01") == Probe::untested);
  CHECK(probe("42501") == Probe::untested);
  CHECK(observe::probe_with({.what = R"(could not open file "global/1262": Permission denied)",
                             .sqlstate = "42501"}) == Probe::fails);
  CHECK(probe("53300") == Probe::declined);
  CHECK(probe("54000") == Probe::declined);
  CHECK(observe::probe_with({.what = "no more connections allowed (max_client_conn)",
                             .sqlstate = "08P01"}) == Probe::declined);
  CHECK(observe::probe_with({.what = "konnte Datei »global/1262« nicht öffnen: Keine Berechtigung",
                             .sqlstate = "42501"}) == Probe::fails);
  CHECK(probe("57P03") == Probe::absent);
  CHECK(probe("XX001") == Probe::fails);
  CHECK(observe::probe_with({.kind = model::ErrorKind::no_answer}) == Probe::silent);
}

TEST_CASE("a full PgBouncer is not restarted, and keeps the address") {
  const model::PortOutcomes ports{.pooler = port_failing(Probe::declined, 60000, true)};
  CHECK(decide::decide_helper({.ports = ports}) == HelperStep::nothing);
  CHECK_FALSE(decide::judge_door(ports).is_worse);
}

TEST_CASE("a node whose Pgpool-II alone fails says so, even if it reaches no other") {
  model::PortOutcomes ports{.pgpool = port_failing(Probe::silent, 20000)};
  CHECK(decide::judge_door(ports) == decide::DoorVerdict{.lacks_pgpool = true});
  SUBCASE("not in a failover") { ports.pgpool.failing_ms = 10000; }
  SUBCASE("not without a primary") { ports.writes = ports.pgpool; }
  SUBCASE("not at a limit of the server") { ports.pgpool.probe = Probe::declined; }
  CHECK_FALSE(decide::judge_door(ports).lacks_pgpool);
}
