#include "decide/patroni/race.hpp"

#include <doctest/doctest.h>

#include "golden.hpp"

using namespace pgmahout;

namespace {

constexpr std::uint32_t kRaces = 300;

bool some_race_loses(const test::Race::Gate& gate) {
  for (std::uint32_t seed = 0; seed < kRaces; ++seed)
    if (test::Race(seed, gate).run().lost) return true;
  return false;
}

}  // namespace

TEST_CASE("race: behind the gate nothing acknowledged is lost, and writes come back") {
  int promotions = 0;
  int leases_ended = 0;
  for (std::uint32_t seed = 0; seed < kRaces; ++seed) {
    CAPTURE(seed);
    const auto tally = test::Race(seed, decide::decide_promotion).run();
    CHECK_FALSE(tally.lost);
    CHECK(tally.writes_again);
    promotions += tally.promotions;
    leases_ended += tally.leases_ended;
  }
  CHECK(promotions > kRaces);
  CHECK(leases_ended > kRaces);
}

TEST_CASE(
    "race: commits are lost without the gate, with an answer too few, and when any timeline "
    "counts") {
  CHECK(some_race_loses(
      [](const auto&) { return decide::PromotionDecision{decide::Promotion::open}; }));
  CHECK(some_race_loses([](decide::PromotionQuestion question) {
    --question.voters->needed;
    return decide::decide_promotion(question);
  }));
  CHECK(some_race_loses([](decide::PromotionQuestion question) {
    question.line.reset();
    return decide::decide_promotion(question);
  }));
}

// Two of the first 100 000 races show this.
TEST_CASE("race: a candidate that is not frozen can take a timeline after the gate's last look") {
  const auto blind_to_its_receiver = [](const decide::PromotionQuestion& question) {
    auto seen = question.seen;
    if (auto& own = seen.nodes.at(static_cast<std::size_t>(question.self)).server) {
      own->frozen = true;
      own->heard_ms_ago.reset();
    }
    return decide::decide_promotion({.seen = seen,
                                     .before = question.before,
                                     .self = question.self,
                                     .voters = question.voters,
                                     .line = question.line});
  };
  for (const std::uint32_t seed : {24661U, 46868U}) {
    CHECK(test::Race(seed, blind_to_its_receiver).run().lost);
    CHECK_FALSE(test::Race(seed, decide::decide_promotion).run().lost);
  }
}

TEST_CASE("golden: the member that takes the key in the model of Patroni's race") {
  std::string table =
      "# answers of members 0 to 2, then whether 0 takes the key: by last leader 0 to 2 and quorum "
      "0 to 2\n";
  for (int second = test::kSaysPrimary; second <= 3; ++second)
    for (int third = test::kSaysPrimary; third <= 3; ++third) {
      table += "2 " + std::to_string(second) + " " + std::to_string(third) + " ";
      for (int each = 0; each < 9; ++each)
        table += test::may_take_key({2, second, third}, 0, each / 3, each % 3) ? 'y' : 'n';
      table += '\n';
    }
  test::check_golden(table, "tests/unit/decide/patroni/golden/race.txt");
}
