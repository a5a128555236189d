#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "controller/report/change_output.hpp"
#include "golden.hpp"

using namespace pgmahout;

namespace {

model::Proposal sample_proposal() {
  return {.command = "switchover",
          .cluster = "zoo",
          .from = "n0",
          .to = "n1",
          .preconditions = {{.id = "nodes.answer", .what = "every node answers", .holds = true}},
          .steps = {"stop: n0", "promote: n1"}};
}

}  // namespace

TEST_CASE("a proposal is shown as text") {
  CHECK(report::proposal_text(sample_proposal(), {.colour = false, .width = 80}) ==
        "switchover of cluster zoo from n0 to n1\n"
        "ok    1 check\n"
        "   1. stop: n0\n"
        "   2. promote: n1\n");
}

TEST_CASE("a refused change shows the reasons and no steps") {
  auto proposal = sample_proposal();
  proposal.preconditions.push_back(
      {.what = "n1 is near", .evidence = "it is not", .next = "wait a while"});
  CHECK(report::proposal_text(proposal, {.colour = false, .width = 80}) ==
        "switchover of cluster zoo from n0 to n1\n"
        "ok    1 check\n"
        "FAIL  expected: n1 is near\n"
        "      - it is not\n"
        "      > wait a while\n");
}

TEST_CASE("checks are counted") {
  auto proposal = sample_proposal();
  proposal.preconditions.push_back({.what = "n1 is near", .evidence = "it is not"});
  CHECK(report::failed_checks(proposal) == "1 of 2 checks failed");
  proposal.preconditions.back().holds = true;
  CHECK(report::proposal_text(proposal, {.colour = false, .width = 80}).contains("ok    2 checks"));
}

TEST_CASE("with nothing to do, only that is printed") {
  auto proposal = sample_proposal();
  proposal.nothing_to_do = "n1 is primary already";
  CHECK(report::proposal_text(proposal, {}) ==
        "switchover of cluster zoo from n0 to n1\nn1 is primary already\n");
}

TEST_CASE("changed items are listed first") {
  model::Proposal proposal{.command = "fence", .cluster = "zoo", .to = "n2"};
  CHECK(report::proposal_text(proposal, {}).starts_with("fence of n2 in cluster zoo\n"));
  proposal = {.command = "pause", .cluster = "zoo"};
  CHECK(report::proposal_text(proposal, {}).starts_with("pause of cluster zoo\n"));
}

TEST_CASE("how it ended, for people") {
  CHECK(report::result_text({.what = "n1 is primary", .took_ms = 1234}) ==
        "n1 is primary, after 1.2 s\n");
  CHECK(report::result_text({.what = "it is paused"}) == "it is paused\n");
}

TEST_CASE("changes common to several nodes share a row") {
  auto proposal = sample_proposal();
  const model::PackageChange fix{"postgresql-15", "15.18", "15.20", "Debian-Security:12/stable"};
  proposal.update =
      model::Update{.nodes = {{.node = "n1", .packages = {fix}},
                              {.node = "n0", .packages = {fix, {"new", "", "1", ""}}}}};
  CHECK(report::proposal_text(proposal, {.colour = false, .width = 80}) ==
        "switchover of cluster zoo from n0 to n1\n"
        "ok    1 check\n"
        "\n"
        "package        installed  comes  fixes     on\n"
        "postgresql-15  15.18      15.20  security  n1, n0\n"
        "new            -          1      -         n0\n"
        "\n"
        "   1. stop: n0\n"
        "   2. promote: n1\n");
}

TEST_CASE("a change for programs") {
  const auto proposal = sample_proposal();
  const model::Error error{.what = "nobody came", .hint = "look"};
  const auto failed = nlohmann::json::parse(
      report::change_json({.proposal = proposal, .error = error, .exit_code = 5}));
  CHECK(failed["allowed"] == true);
  CHECK(failed["exit_code"] == 5);
  CHECK(failed["result"].is_null());
  CHECK(failed["error"]["what"] == "nobody came");
  const auto done = nlohmann::json::parse(report::change_json(
      {.proposal = proposal,
       .result = model::ChangeResult{.what = "n1 is primary", .primary = "n1", .took_ms = 9}}));
  CHECK(done["result"]["took_ms"] == 9);
  CHECK(done["error"].is_null());
  CHECK(done["preconditions"][0]["holds"] == true);
}

TEST_CASE("golden: changes for programs") {
  auto proposal = sample_proposal();
  test::check_golden(
      report::change_json(
          {.proposal = proposal,
           .result = model::ChangeResult{.what = "n1 is primary", .primary = "n1", .took_ms = 9}}),
      "tests/schemas/change/done.json");
  proposal.preconditions.front() = {.id = "nodes.answer",
                                    .what = "every node answers",
                                    .evidence = "n2 did not",
                                    .next = "see pgmahout status"};
  const model::Error error{.kind = model::ErrorKind::refused, .what = "refused", .hint = "see"};
  test::check_golden(report::change_json({.proposal = proposal, .error = error, .exit_code = 4}),
                     "tests/schemas/change/refused.json");
  const model::Update update{
      .nodes = {{.node = "n1",
                 .packages = {{"postgresql-15", "15.18", "15.20", "Debian-Security:12/stable"}},
                 .postgresql = true}},
      .gives_place = "n0"};
  const model::Proposal updating{
      .command = "update",
      .cluster = "zoo",
      .preconditions = {{.id = "nodes.answer", .what = "every node answers", .holds = true}},
      .steps = {"install: n1"},
      .update = update};
  test::check_golden(report::change_json({.proposal = updating, .dry_run = true}),
                     "tests/schemas/change/update.json");
}
