#include "controller/decide/diagnose/diagnose.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <set>

#include "breaks.hpp"
#include "decide/rule_book.hpp"
#include "text.hpp"

using namespace pgmahout;

namespace {

std::vector<Broken> everything_broken() {
  auto all = broken_servers();
  for (auto more :
       {broken_in_use(), broken_replication(), broken_services(), broken_between_sites()})
    all.insert(all.end(), more.begin(), more.end());
  return all;
}

std::vector<std::string> ids_of(const model::Diagnoses& diagnoses) {
  std::vector<std::string> ids;
  for (const auto& each : diagnoses.found) ids.push_back(each.id + " " + each.node);
  return ids;
}

std::set<std::string> consequences_of(const model::Diagnosis& diagnosis) {
  std::set<std::string> ids;
  for (const auto& each : diagnosis.follows) ids.insert(each.id);
  return ids;
}

}  // namespace

TEST_CASE("a cluster in which nothing is wrong") {
  const auto diagnoses = Diagnosed().diagnose();
  CHECK(ids_of(diagnoses).empty());
  CHECK(exit_code(diagnoses) == model::ExitCode::ok);
}

TEST_CASE("each fault gets its diagnosis and no other") {
  for (const auto& broken : everything_broken()) {
    CAPTURE(broken.id);
    Diagnosed reported;
    broken.act(reported);
    const auto diagnoses = reported.diagnose();
    REQUIRE(ids_of(diagnoses) == std::vector{broken.id + " " + broken.node});
    const auto& found = diagnoses.found.front();
    CHECK(consequences_of(found) ==
          std::set<std::string>(broken.follows.begin(), broken.follows.end()));
    CHECK_FALSE(found.what.empty());
    CHECK_FALSE(found.next.empty());
    CHECK_FALSE(contains(found.what + found.why + found.next, "{node}"));
    const bool wrong = found.severity != model::Severity::note;
    CHECK(exit_code(diagnoses) ==
          (wrong ? model::ExitCode::not_as_it_should_be : model::ExitCode::ok));
  }
}

TEST_CASE("every rule has a case; those that need two faults have their own tests") {
  std::set<std::string> tried{"failover.waits", "change.unfinished"};
  for (const auto& broken : everything_broken()) tried.insert(broken.id);
  std::set<std::string> rules;
  for (const auto& rule : decide::kRuleBook) {
    CAPTURE(rule.id);
    CHECK(rules.insert(std::string(rule.id)).second);
    for (const auto text : {rule.what, rule.shown_by, rule.why, rule.next})
      CHECK_FALSE(text.empty());
  }
  CHECK(tried == rules);
}

TEST_CASE("an operation that has stopped the primary explains the rest") {
  Diagnosed reported;
  reported.stop(0);
  for (int id = 0; id < 3; ++id) reported.node(id).pause = model::Pause{.owner = model::kByRestore};
  const auto diagnoses = reported.diagnose();
  REQUIRE(ids_of(diagnoses) == std::vector<std::string>{"change.unfinished "});
  CHECK(diagnoses.found.front().next.contains("run the restore again"));
}

TEST_CASE("no finding of the status has two rows") {
  std::set<std::string_view> findings;
  for (const auto& rule : decide::kRuleBook) {
    CAPTURE(rule.id);
    if (!rule.finding.empty()) CHECK(findings.insert(rule.finding).second);
  }
}

TEST_CASE("an expired certificate is a problem, unencrypted clients are only a note") {
  Diagnosed reported;
  reported.server(0).in_clear = {"app from 192.0.2.7"};
  CHECK(exit_code(reported.diagnose()) == model::ExitCode::ok);
  reported.node(1).certificate_days = -1;
  const auto diagnoses = reported.diagnose();
  REQUIRE(ids_of(diagnoses) ==
          std::vector<std::string>{"certificate.ends n1", "clients.in_clear n0"});
  CHECK(diagnoses.found.front().evidence ==
        std::vector<std::string>{"its certificate has expired"});
  CHECK(exit_code(diagnoses) == model::ExitCode::not_as_it_should_be);
}

TEST_CASE("a failed check that another diagnosis covers is not reported again") {
  Diagnosed reported;
  reported.fail_check("postgresql.streaming");
  CHECK(reported.diagnose().found.empty());
}

TEST_CASE("the reason for a missing failover is reported") {
  Diagnosed reported;
  reported.darken(0);
  reported.known(1).refusal = "2026-03-01T11:59:00.000Z: n2 does not answer";
  const auto diagnoses = reported.diagnose();
  REQUIRE(ids_of(diagnoses) ==
          std::vector<std::string>{"primary.unreachable n0", "failover.waits "});
  CHECK(contains(diagnoses.found.at(1).evidence.at(0), "n2 does not answer"));
}

TEST_CASE("an unreachable host explains its consequences, and takes their severity") {
  Diagnosed reported;
  reported.darken(1);
  reported.darken(2);
  const auto diagnoses = reported.diagnose();
  REQUIRE_FALSE(diagnoses.found.empty());
  CHECK(diagnoses.found.front().id == "host.silent");
  CHECK(diagnoses.found.front().severity == model::Severity::critical);
  CHECK(consequences_of(diagnoses.found.front()).contains("commits.too_few_standbys"));
  CHECK(diagnoses.silent == std::vector<std::string>{"n1", "n2"});
}

TEST_CASE("no node answers, so nothing is known") {
  Diagnosed reported;
  for (int id = 0; id < 3; ++id) reported.darken(id);
  const auto diagnoses = reported.diagnose();
  CHECK(diagnoses.all_silent);
  CHECK(exit_code(diagnoses) == model::ExitCode::no_answer);
}

TEST_CASE("one node is asked about") {
  Diagnosed reported;
  reported.known(1).unit_ends = {{"pgpool2", "oom-kill"}};
  reported.server(2).replay_paused = true;
  CHECK(ids_of(reported.diagnose("n1")) == std::vector<std::string>{"crash.out_of_memory n1"});
  CHECK(ids_of(reported.diagnose("n2")) == std::vector<std::string>{"replication.paused n2"});
  CHECK(reported.diagnose("n0").found.empty());
}

TEST_CASE("a server that dies in recovery is diagnosed during its next try, unless that lasts") {
  const auto during_a_try_since = [](const std::string& time) {
    Diagnosed reported;
    reported.node(1).server = std::unexpected(model::Error{.what = "it is starting up"});
    for (const char* line :
         {"LOG:  starting PostgreSQL 17.6", "FATAL:  directory \"/data2/fast\" does not exist",
          "LOG:  shutting down due to startup process failure", "LOG:  starting PostgreSQL 17.6"})
      reported.log(1, "2026-03-01 " + time + ".000 UTC [7] " + line);
    return ids_of(reported.diagnose());
  };
  CHECK(during_a_try_since("11:59:55") == std::vector<std::string>{"server.tablespace n1"});
  CHECK(during_a_try_since("11:59:00") == std::vector<std::string>{"server.silent n1"});
}

TEST_CASE("problems in the log that are over are not reported") {
  Diagnosed reported;
  reported.log(
      1,
      "2026-03-01 10:00:00.000 UTC [7] LOG:  server process (PID 8) was terminated by signal "
      "11: Segmentation fault");
  reported.log(1, "FATAL:  password authentication failed for user \"repl\"");
  CHECK(reported.diagnose().found.empty());
  reported.cut(1);
  reported.log(1, "LOG:  started streaming WAL from primary at 0/3000000 on timeline 1");
  CHECK(ids_of(reported.diagnose()) == std::vector<std::string>{"replication.stopped n1"});
}

TEST_CASE("checks that could not be made are reported") {
  Diagnosed reported;
  reported.known(1).log = std::unexpected(model::Error{.what = "cannot read the log"});
  const auto diagnoses = reported.diagnose();
  REQUIRE(diagnoses.unseen.size() == 2);  // and there is no inventory
  CHECK(contains(diagnoses.unseen.at(0), "n1: cannot read the log"));
}
