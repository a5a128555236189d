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

OwnServer standby() { return {.runs = true, .known = true}; }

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

TEST_CASE("reads are sent to a standby with little lag, even without a primary") {
  CHECK(offer("/replica", standby(), kMost) == Offer::yes);
  CHECK(offer("/replica", primary(), kMost) == Offer::no);
  CHECK(offer("/read-only", primary(), kMost) == Offer::yes);
  auto late = standby();
  late.behind = kMost + 1;
  CHECK(offer("/replica", late, kMost) == Offer::no);
  auto alone = standby();
  alone.without_primary_ms = 20000;
  CHECK(offer("/replica", alone, kMost) == Offer::yes);
  alone.without_primary_ms = 200000;
  CHECK(offer("/replica", alone, kMost) == Offer::no);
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
