// Each node tells HAProxy whether its server is the primary, or a standby that may serve reads.
#include "node/decide/offer.hpp"

#include <doctest/doctest.h>

using namespace pgmahout;
using decide::Offer;
using decide::offer;
using decide::OwnServer;

namespace {

constexpr std::int64_t kMost = 1000;

OwnServer primary() {
  return {.runs = true, .known = true, .is_primary = true, .is_accepted = true};
}

OwnServer standby() { return {.runs = true, .known = true, .is_fresh = true}; }

}  // namespace

TEST_CASE("writes are sent only to an accepted primary") {
  for (const char* path : {"/", "/primary", "/master", "/read-write"}) {
    CAPTURE(path);
    CHECK(offer(path, primary(), kMost) == Offer::yes);
    CHECK(offer(path, standby(), kMost) == Offer::no);
    auto by_hand = primary();
    by_hand.is_accepted = false;
    CHECK(offer(path, by_hand, kMost) == Offer::no);
  }
}

TEST_CASE("reads are sent to a standby with fresh rows and little lag") {
  CHECK(offer("/replica", standby(), kMost) == Offer::yes);
  CHECK(offer("/replica", primary(), kMost) == Offer::no);
  CHECK(offer("/read-only", primary(), kMost) == Offer::yes);
  auto late = standby();
  late.behind = kMost + 1;
  CHECK(offer("/replica", late, kMost) == Offer::no);
  auto stale = standby();
  stale.is_fresh = false;
  CHECK(offer("/replica", stale, kMost) == Offer::no);
}

TEST_CASE("without a primary, the standbys know the end of the commits only together") {
  const auto at = [](std::uint64_t position) {
    return model::ServerState{
        .in_recovery = true, .timeline = {1}, .receive = {position}, .follows = "n0"};
  };
  model::Observation seen{{{.name = "n0"},
                           {.name = "n1", .id = 1, .server = at(100)},
                           {.name = "n2", .id = 2, .server = at(200)}}};
  REQUIRE(decide::end_without_primary(seen, 1) == model::Lsn{200});
  SUBCASE("the other is silent") { seen.nodes[2].server.reset(); }
  SUBCASE("the other is promoted") { seen.nodes[2].server->in_recovery = false; }
  SUBCASE("the other follows a successor") { seen.nodes[2].server->timeline = {2}; }
  SUBCASE("the primary answers") { seen.nodes[0].server = model::ServerState{}; }
  SUBCASE("the primary may commit alone") { seen.nodes[2].server->knows_of_alone = true; }
  SUBCASE("the primary is another site's") { seen.nodes[1].server->follows.clear(); }
  CHECK_FALSE(decide::end_without_primary(seen, 1).has_value());
}

TEST_CASE("a stopped server offers nothing, and a silent one is unknown") {
  auto server = primary();
  server.known = false;
  CHECK(offer("/primary", server, kMost) == Offer::unknown);
  CHECK(offer("/health", server, kMost) == Offer::unknown);
  server.runs = false;
  CHECK(offer("/primary", server, kMost) == Offer::no);
  CHECK(offer("/health", server, kMost) == Offer::no);
  CHECK_FALSE(offer("/elsewhere", primary(), kMost).has_value());
}
