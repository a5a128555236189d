#include "controller/agent/site_change.hpp"

#include <doctest/doctest.h>

#include "ports/fake_clock.hpp"

using namespace pgmahout;

TEST_CASE("a site takes over only if the old primary has really stopped") {
  const model::Node north{.name = "north1"};
  const model::Node south{.name = "south1"};
  const model::NodeWal wal{.cluster = {7}, .history = {.timeline = {1}}, .end = {1000}};
  bool stops = true;
  bool has_taken_over = false;
  const agent::SiteCrew from{
      {&north}, [&](const model::Node& /*node*/, const agent::SiteRequest& request) {
        return model::SiteAnswer{.reach = wal, .writes = !stops || request.step != "withdraw"};
      }};
  const agent::SiteCrew to{{&south},
                           [&](const model::Node& /*node*/, const agent::SiteRequest& request) {
                             has_taken_over = has_taken_over || request.step == "take-over";
                             return model::SiteAnswer{.reach = wal, .runs = true};
                           }};
  FakeClock clock;
  ports::ThreadRunner runner;
  const agent::SiteChange change{"run", runner, ports::Deadline(clock, ports::Duration{60000}),
                                 [](const std::string&) {}};

  SUBCASE("it has") {
    CHECK(agent::change_site(from, to, change) == &south);
    CHECK(has_taken_over);
  }
  SUBCASE("it goes on") {
    stops = false;
    const auto primary = agent::change_site(from, to, change);
    REQUIRE_FALSE(primary);
    CHECK(primary.error().what == "it still accepts writes");
    CHECK_FALSE(has_taken_over);
  }
}
