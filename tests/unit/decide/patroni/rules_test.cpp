#include <doctest/doctest.h>

#include "decide/observed.hpp"
#include "node/decide/patroni_decision.hpp"

using namespace pgmahout;
using decide::Promotion;

TEST_CASE("any sign of life keeps the leader's lease") {
  const model::Observation seen{{observed::silent(0), observed::hearing(1, 100, 0, 2500)}};
  decide::LeaseQuestion question{.seen = seen, .leader = "n0", .hearing_ms = 2300};
  CHECK(decide::lease_ends_early(question));
  SUBCASE("its host answers") { question.host_answers = true; }
  SUBCASE("it has renewed the lease") { question.renewed = true; }
  SUBCASE("a standby hears it") { question.hearing_ms = 2600; }
  SUBCASE("failover is paused") { question.paused = true; }
  CHECK_FALSE(decide::lease_ends_early(question));
}

TEST_CASE("the gate before Patroni's promotion") {
  model::Observation seen{
      {observed::silent(0), observed::standby(1, 100), observed::standby(2, 100)}};
  auto& other = seen.nodes[2].server;
  other->follows = "n1";
  auto& own = seen.nodes[1].server;
  own->frozen = true;
  decide::PromotionQuestion question{
      .seen = seen, .before = seen, .self = 1, .voters = decide::Voters{{"n0", "n1", "n2"}, 2}};
  CHECK(decide::decide_promotion(question).action == Promotion::open);
  CHECK(decide::decide_promotion(question).verdict.loss == model::Loss::none);
  auto expected = Promotion::wait;
  SUBCASE("the other standby may return to the old primary") { other->follows = "n0"; }
  SUBCASE("its WAL receiver is connecting to a node") { other->heard_ms_ago = 0; }
  SUBCASE("the candidate may take more WAL") { own->frozen = false; }
  SUBCASE("the candidate's WAL receiver has not ended") { own->heard_ms_ago = 0; }
  SUBCASE("it has no vote") { question.voters->names.pop_back(); }
  SUBCASE("it is of another cluster") { other->system_identifier = {7}; }
  SUBCASE("the old primary answers") { seen.nodes[0] = observed::primary(0); }
  SUBCASE("the other standby has more WAL") {
    other->receive = {101};
    expected = Promotion::give_way;
  }
  SUBCASE("no other standby answers") {
    other.reset();
    SUBCASE("for long") { question.waited = true; }
    SUBCASE("and the old primary may still write") { question.may_lose = true; }
    SUBCASE("for long, and a loss is allowed") {
      question.waited = question.may_lose = true;
      SUBCASE("but the candidate may take more WAL") { own->frozen = false; }
      SUBCASE("and the candidate is frozen") { expected = Promotion::open; }
    }
  }
  CHECK(decide::decide_promotion(question).action == expected);
  CHECK(decide::decide_promotion(question).verdict.loss == model::Loss::unknown);
}

TEST_CASE("after commits without a standby, only the primary that made them has a proof") {
  model::Observation seen{{observed::standby(0, 100), observed::silent(1), observed::silent(2)}};
  seen.nodes[0].server->frozen = seen.nodes[0].server->knows_of_alone = true;
  const auto action_among = [&](const std::vector<std::string>& voters) {
    return decide::decide_promotion(
               {.seen = seen, .before = seen, .self = 0, .voters = decide::Voters{voters, 1}})
        .action;
  };
  CHECK(action_among({"n0"}) == Promotion::open);
  CHECK(action_among({"n1", "n0"}) == Promotion::wait);
}

TEST_CASE("a standby with a flaw gives way to a sound one, unless it has more WAL") {
  model::Observation seen{
      {observed::silent(0), observed::standby(1, 500), observed::standby(2, 500)}};
  CHECK(decide::sounder_candidate(seen, 1).empty());
  seen.nodes.at(1).server->is_shut_in = true;
  CHECK(decide::sounder_candidate(seen, 1) == "n2");
  seen.nodes.at(1).server->receive = {501};
  CHECK(decide::sounder_candidate(seen, 1).empty());
}

TEST_CASE("a standby with a backlog gives way to one without, unless it has more WAL") {
  constexpr std::uint64_t kEnd = 500U << 20U;
  model::Observation seen{
      {observed::silent(0), observed::standby(1, kEnd), observed::standby(2, kEnd)}};
  seen.nodes.at(2).server->replay = {kEnd};
  seen.nodes.at(1).server->replay = {1000};
  CHECK(decide::sounder_candidate(seen, 1) == "n2");
  CHECK(decide::sounder_candidate(seen, 2).empty());
  seen.nodes.at(1).server->receive = {kEnd + 8};
  CHECK(decide::sounder_candidate(seen, 1).empty());
}
