#include "decide/site_lead.hpp"

#include <doctest/doctest.h>

#include "node/decide/replay_lag.hpp"

using namespace pgmahout;

namespace {

// Each timeline is left after 100 bytes.
model::NodeWal wal_through(std::initializer_list<std::uint32_t> timelines,
                           std::uint64_t end = 1000) {
  model::NodeWal wal{.cluster = {7}, .end = {end}};
  for (const auto number : timelines) {
    if (wal.history.timeline != model::Timeline{})
      wal.history.ancestors.push_back(
          {wal.history.timeline, {100 * (wal.history.ancestors.size() + 1)}});
    wal.history.timeline = {number};
  }
  return wal;
}

model::SiteServer primary_with(const model::NodeWal& wal) { return {.reach = wal, .writes = true}; }

}  // namespace

TEST_CASE("only a takeover stops the other site") {
  const auto own = wal_through({1, 2});
  CHECK(decide::is_superseded(own, primary_with(wal_through({1, 21, 22}))));
  SUBCASE("not a promotion by hand") {
    CHECK_FALSE(decide::is_superseded(own, primary_with(wal_through({1, 2, 3}))));
  }
  SUBCASE("not another cluster at those addresses") {
    auto stranger = wal_through({1, 21});
    stranger.cluster = {8};
    CHECK_FALSE(decide::is_superseded(own, primary_with(stranger)));
  }
  SUBCASE("not the takeover before its own") {
    CHECK_FALSE(
        decide::is_superseded(wal_through({1, 21, 41}), primary_with(wal_through({1, 21, 22}))));
  }
}

TEST_CASE("a node with the WAL of a takeover does not go back to the site that it replaced") {
  const auto own = wal_through({1, 21});
  CHECK(decide::is_replaced(primary_with(wal_through({1, 2})), own));
  CHECK_FALSE(decide::is_replaced(primary_with(wal_through({1, 21, 22})), own));
  CHECK_FALSE(decide::is_replaced(primary_with(wal_through({1, 21, 41})), own));
}

TEST_CASE("more WAL is not all WAL") {
  CHECK(decide::has_all_of(wal_through({1, 2}), wal_through({1}, 100)));
  CHECK_FALSE(decide::has_all_of(wal_through({1, 2}), wal_through({1}, 101)));
  CHECK_FALSE(decide::has_all_of(wal_through({1}, 5000), wal_through({1, 2})));
}

TEST_CASE("a node takes over only with all WAL, and only for the latest change") {
  const model::SiteRecord record{.change = "now", .taken = {5}};
  const auto own = wal_through({1, 2});
  CHECK(decide::may_take_over(record, own, {"now", own}) == model::Timeline{22});
  CHECK(decide::may_take_over(record, own, {"now", std::nullopt}) == model::Timeline{25});
  CHECK_FALSE(decide::may_take_over(record, own, {"earlier", own}));
  CHECK_FALSE(decide::may_take_over(record, own, {"now", wal_through({1, 2}, 1001)}));
  CHECK_FALSE(decide::may_take_over(std::nullopt, own, {"now", own}));
}

TEST_CASE("a follower's lag") {
  decide::ReplayLag lag;
  CHECK_FALSE(lag.age(0));
  lag.primary_was_at({100}, 1000);
  lag.standby_is_at({100});
  SUBCASE("is none behind an idle primary") {
    lag.primary_was_at({100}, 90000);
    lag.standby_is_at({100});
    CHECK(lag.age(90000) == 0);
    CHECK(lag.bytes() == 0);
  }
  SUBCASE("counts from the last moment of which it has all") {
    lag.primary_was_at({200}, 2000);
    lag.primary_was_at({300}, 3000);
    lag.standby_is_at({250});
    CHECK(lag.age(3000) == 1000);
    CHECK(lag.bytes() == 50);
  }
  SUBCASE("grows while nobody is heard") { CHECK(lag.age(61000) == 60000); }
}

TEST_CASE(
    "a site that refuses our login may lead, unless one of its servers shows that it follows") {
  std::vector<model::SiteServer> others{{.address = "down"},
                                        {.address = "new", .refuses_us = true}};
  CHECK(decide::may_lead_unseen(others) == &others.back());
  CHECK(decide::may_lead_unseen(std::span(others).first(1)) == nullptr);
  others.push_back({.reach = wal_through({1}), .is_follower = true});
  CHECK(decide::may_lead_unseen(others) == nullptr);
}

TEST_CASE("the last follower that runs is rewound only when another streams again") {
  const auto ahead = wal_through({1});
  auto primary = primary_with(wal_through({1, 2}));
  primary.address = "primary";
  const model::SiteServer waiting{.reach = ahead};
  const model::SiteServer rewinding;
  const model::SiteServer streaming{.reach = primary.reach, .sender = "primary"};
  CHECK(decide::stays_promotable(ahead, primary, std::vector{waiting, rewinding}, 2));
  CHECK(decide::stays_promotable(ahead, primary, std::vector{waiting, rewinding}, 1));
  CHECK_FALSE(decide::stays_promotable(ahead, primary, std::vector{rewinding, waiting}, 1));
  CHECK_FALSE(decide::stays_promotable(ahead, primary, std::vector{streaming, rewinding}, 2));
  CHECK_FALSE(decide::stays_promotable(wal_through({1}, 50), primary, std::vector{waiting}, 1));
}
