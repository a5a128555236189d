#include <doctest/doctest.h>

#include <algorithm>

#include "controller/decide/changes/failover_proposal.hpp"
#include "controller/decide/changes/switchover_proposal.hpp"
#include "decide/status/status.hpp"
#include "node/decide/election.hpp"
#include "node/decide/patroni_decision.hpp"
#include "reported.hpp"

using namespace pgmahout;

namespace {

model::Observation one_sorts_otherwise(std::uint64_t its_end) {
  model::Observation seen{
      {observed::silent(0), observed::standby(1, its_end), observed::standby(2, 100)}};
  seen.nodes[1].server->sorts_otherwise = seen.nodes[1].server->frozen = true;
  seen.nodes[2].server->follows = "n1";
  return seen;
}

Reported with_other_sorting() {
  Reported reported;
  reported.node(1).troubles = {{.topic = model::kSortingTrouble, .what = "de_DE (libc) is 2.41"}};
  return reported;
}

bool refuses_for_sorting(const model::Proposal& proposal) {
  return std::ranges::count(proposal.preconditions, "candidate.sorting", &model::Precondition::id) >
         0;
}

}  // namespace

TEST_CASE("a standby that sorts differently wins an election only if a person names it") {
  const auto elect = [](std::uint64_t its_end, bool is_wish) {
    const auto seen = one_sorts_otherwise(its_end);
    return decide::elect({.frozen = seen, .lost_id = 0, .proposed_id = 1, .is_wish = is_wish});
  };
  CHECK(elect(100, false).candidates.front() == 2);
  CHECK(elect(100, true).candidates.front() == 1);
  CHECK(elect(101, true).promote);
  CHECK_FALSE(elect(101, false).promote);
  CHECK(elect(101, false).reason.contains("--to n1 --allow-other-sorting"));
}

TEST_CASE("under Patroni it gives way as soon as another standby has its WAL") {
  const auto decided = [](std::uint64_t its_end, bool is_wish) {
    const auto seen = one_sorts_otherwise(its_end);
    return decide::decide_promotion({.seen = seen,
                                     .before = seen,
                                     .self = 1,
                                     .voters = decide::Voters{{"n0", "n1", "n2"}, 2},
                                     .is_wish = is_wish})
        .action;
  };
  CHECK(decided(101, false) == decide::Promotion::wait);
  CHECK(decided(100, false) == decide::Promotion::give_way);
  CHECK(decided(100, true) == decide::Promotion::open);
}

TEST_CASE("a switchover or a failover takes it only with consent") {
  auto reported = with_other_sorting();
  decide::SwitchoverRequest planned{.cluster = reported.cluster, .reports = reported.reports};
  CHECK(decide::propose_switchover(planned).to == "n2");
  planned.to = "n1";
  CHECK(refuses_for_sorting(decide::propose_switchover(planned)));
  planned.allow_other_sorting = true;
  CHECK(decide::propose_switchover(planned).allowed());
  reported.silence(0);
  for (const int id : {1, 2}) reported.server(id).state = *observed::standby(id, 1000).server;
  decide::FailoverRequest forced{
      .cluster = reported.cluster, .reports = reported.reports, .to = "n1"};
  CHECK(refuses_for_sorting(decide::propose_failover(forced)));
  forced.allow_other_sorting = true;
  CHECK_FALSE(refuses_for_sorting(decide::propose_failover(forced)));
}

TEST_CASE("status names the standby that sorts differently") {
  const auto reported = with_other_sorting();
  const auto findings = decide::judge_status(reported.cluster, reported.reports).findings;
  REQUIRE(findings.size() == 1);
  CHECK(findings.front().id == "sorting.differs");
  CHECK(findings.front().node == "n1");
}

TEST_CASE("a missing library stops a switchover only if the primary has it") {
  Reported reported;
  const auto is_allowed = [&] {
    return decide::propose_switchover(
               {.cluster = reported.cluster, .reports = reported.reports, .to = "n1"})
        .allowed();
  };
  reported.node(1).troubles = {{.topic = model::kLacksTrouble, .what = "the library gone"}};
  CHECK_FALSE(is_allowed());
  reported.node(0).troubles = reported.node(1).troubles;
  CHECK(is_allowed());
}
