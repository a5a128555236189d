#include "node/decide/election.hpp"

#include <doctest/doctest.h>

#include "decide/observed.hpp"
#include "decide/present_primary.hpp"

using namespace pgmahout;
using namespace observed;

namespace {

constexpr model::Replication kPreferred{.durability = model::Durability::preferred};

decide::Election elected(const std::vector<model::NodeState>& nodes,
                         const model::Replication& replication = {}, int proposed = 1) {
  const model::Observation frozen{nodes};
  return decide::elect({.frozen = frozen,
                        .lost_id = 0,
                        .proposed_id = proposed,
                        .replication = replication,
                        .old_primary_end = std::nullopt});
}

model::LossVerdict judged_by_end(std::uint64_t end, std::uint64_t best) {
  const model::Observation frozen{
      {observed::silent(0), observed::standby(1, best), observed::silent(2)}};
  return decide::judge_loss({.frozen = frozen,
                             .lost_id = 0,
                             .proposed_id = 1,
                             .replication = {},
                             .old_primary_end = model::WalPosition{{1}, {end}}},
                            {{1}, {best}}, 1);
}

}  // namespace

TEST_CASE("the most advanced standby is elected, not Pgpool-II's proposal") {
  const auto election = elected({silent(0), standby(1, 100), standby(2, 200)});
  CHECK(election.promote);
  CHECK(election.candidates == std::vector{2, 1});
  CHECK(election.verdict.loss == model::Loss::none);
}

TEST_CASE("among equal standbys the proposed one wins, then the lowest id") {
  const std::vector<model::NodeState> equal{silent(0), standby(1, 100), standby(2, 100),
                                            standby(3, 100)};
  CHECK(elected(equal, {}, 3).candidates == std::vector{3, 1, 2});
  CHECK(elected(equal, {}, 1).candidates == std::vector{1, 2, 3});
}

TEST_CASE("the replayed position counts when the received position is lower") {
  auto restarted = standby(2, 50);
  restarted.server->replay = {300};
  CHECK(elected({silent(0), standby(1, 100), restarted}).candidates == std::vector{2, 1});
}

TEST_CASE("lineage comes before WAL: what went past the fork is out") {
  const auto two = history(2, {{1, 500}});
  const auto election = elected({silent(0), standby(1, 900), standby(2, 600, two)});
  CHECK(election.promote);
  CHECK(election.candidates == std::vector{2});
  REQUIRE(election.excluded.size() == 1);
  CHECK(election.excluded.front().id == 1);
  // A standby that stopped before the fork is only behind.
  CHECK(elected({silent(0), standby(1, 500), standby(2, 600, two)}).candidates ==
        std::vector{2, 1});
}

TEST_CASE("two newest timelines that know nothing of each other: neither") {
  const auto one_way = history(2, {{1, 500}});
  const auto other_way = history(2, {{1, 700}});
  const auto election =
      elected({silent(0), standby(1, 800, one_way), standby(2, 900, other_way)}, kPreferred);
  CHECK_FALSE(election.promote);
  CHECK(election.reason.find("do not descend") != std::string::npos);
  const auto third = history(3, {{1, 700}});
  CHECK_FALSE(
      elected({silent(0), standby(1, 800, one_way), standby(2, 900, third)}, kPreferred).promote);
}

TEST_CASE("no standby is elected unless R + W > N") {
  const auto alone = elected({silent(0), standby(1, 100), silent(2)});
  CHECK_FALSE(alone.promote);
  CHECK(alone.reason.find("1 of 2 standbys answered") != std::string::npos);
  CHECK(elected({silent(0), standby(1, 100), silent(2)}, {.confirmations = 2}).promote);
  const std::vector<model::NodeState> five{silent(0), standby(1, 9), standby(2, 9), standby(3, 9),
                                           silent(4)};
  CHECK_FALSE(elected(five).promote);
  CHECK(elected(five, {.confirmations = 2}).promote);
  // A diverged one cannot have confirmed what is missing, and yet it has answered.
  const auto two = history(2, {{1, 5}});
  CHECK(elected({silent(0), standby(1, 9), standby(2, 9, two)}).promote);
}

TEST_CASE("durability preferred promotes, and reports a possible loss") {
  const auto election = elected({silent(0), standby(1, 100), silent(2)}, kPreferred);
  CHECK(election.promote);
  CHECK(election.verdict.loss == model::Loss::unknown);
}

TEST_CASE("asynchronous replication or a degraded primary allows no proof") {
  const std::vector<model::NodeState> all{silent(0), standby(1, 100), standby(2, 100)};
  CHECK(elected(all, {.synchronous = model::Synchronous::off,
                      .durability = model::Durability::preferred})
            .verdict.loss == model::Loss::unknown);
  CHECK_FALSE(elected(all, {.synchronous = model::Synchronous::off}).promote);
  CHECK_FALSE(elected(all, {.standbys_lost = model::StandbysLost::degrade}).promote);
}

TEST_CASE("after a clean shutdown the old primary reports where its WAL ends") {
  CHECK(judged_by_end(100, 100).loss == model::Loss::none);
  CHECK(judged_by_end(100, 128).loss == model::Loss::none);
  CHECK(judged_by_end(100, 99).loss == model::Loss::certain);
}

TEST_CASE("no standby answers") {
  const auto election = elected({silent(0), silent(1), silent(2)}, kPreferred);
  CHECK_FALSE(election.promote);
  CHECK(election.candidates.empty());
}

TEST_CASE("on five nodes nobody takes the timeline that an unreachable node has claimed") {
  const model::Replication three_confirm{.confirmations = 3};
  model::Observation seen{
      {silent(0), silent(1), standby(2, 100), standby(3, 100), standby(4, 100)}};
  const auto objection = [&] {
    const auto election = elected(seen.nodes, three_confirm);
    REQUIRE(election.promote);
    return decide::veto({.election = election,
                         .before = seen,
                         .frozen = seen,
                         .lost_id = 0,
                         .replication = three_confirm});
  };
  CHECK(objection().empty());
  seen.nodes.at(3).server->claimed = {2};
  seen.nodes.at(3).server->claimant = "n1";
  CHECK(objection().contains("set out to promote n1"));
  seen.nodes.at(1).stopped = model::StoppedServer{.timeline = {1}};
  CHECK(objection().empty());
  seen.nodes.at(1) = silent(1);
  seen.nodes.at(3) = silent(3);
  CHECK(objection().contains("most nodes take no part"));
}

TEST_CASE("of standbys with the same WAL the one without a backlog wins, unless a person wishes") {
  constexpr std::uint64_t kEnd = 500U << 20U;
  model::Observation frozen{{silent(0), standby(1, kEnd), standby(2, kEnd)}};
  frozen.nodes.at(2).server->replay = {kEnd};
  frozen.nodes.at(1).server->replay = {kEnd - 1000};
  CHECK(elected(frozen.nodes).candidates == std::vector{1, 2});
  frozen.nodes.at(1).server->replay = {1000};
  CHECK(elected(frozen.nodes).candidates == std::vector{2, 1});
  CHECK(decide::elect({.frozen = frozen, .lost_id = 0, .proposed_id = 1, .is_wish = true})
            .candidates == std::vector{1, 2});
  frozen.nodes.at(1).server->receive = {kEnd + 8};
  CHECK(elected(frozen.nodes).candidates == std::vector{1, 2});
}

TEST_CASE("no count of standbys is a proof if one of them knows that the primary went alone") {
  auto knowing = standby(2, 100);
  knowing.server->knows_of_alone = true;
  CHECK_FALSE(elected({silent(0), standby(1, 200), knowing}).promote);
  CHECK(elected({silent(0), standby(1, 200), knowing}, kPreferred).verdict.loss ==
        model::Loss::unknown);
}

TEST_CASE("a survivor stays the primary beside nodes that return with a primary of their own") {
  auto returned = standby(0, 900);
  returned.server->in_recovery = false;
  auto follower = standby(1, 900);
  follower.server->follows = returned.name;
  auto survivor = standby(2, 600, history(11, {{1, 500}}));
  survivor.server->in_recovery = false;
  model::Observation seen{{returned, follower, survivor}};
  CHECK(decide::present_primary(seen, {}) == &seen.nodes.front());
  seen.nodes.back().server->is_survivor = true;
  CHECK(decide::present_primary(seen, {}) == &seen.nodes.back());
}
