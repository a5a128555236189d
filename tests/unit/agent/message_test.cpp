#include <doctest/doctest.h>

#include "ports/agent/restore_messages.hpp"

using namespace pgmahout;
using nlohmann::json;

TEST_CASE("a message leaves out what is not set, and comes back as it was") {
  agent::PlanRequest plan{{.by = "name", .target = "before"}, {}};
  CHECK(to_wire(agent::PrepareRequest{plan}) == json{{"operation", "restore-prepare"},
                                                     {"by", "name"},
                                                     {"target", "before"},
                                                     {"marked", ""},
                                                     {"cluster", ""},
                                                     {"primary", ""},
                                                     {"moment", ""}});
  plan.may_lose = false;
  plan.source = "repo1-path=/backups";
  const auto read = agent::from_wire<agent::PlanRequest>(to_wire(plan));
  REQUIRE(read.has_value());
  CHECK(read->may_lose == false);
  CHECK(read->source == "repo1-path=/backups");
  CHECK(read->target == "before");
  CHECK_FALSE(read->timeline.has_value());
}

TEST_CASE("a field of the wrong type is named, and never guessed") {
  const auto wrong = [](const json& object) {
    const auto read = agent::from_wire<agent::PlanRequest>(object);
    return read ? "" : read.error().what;
  };
  CHECK(wrong({{"may_lose", "no"}}) == "\"may_lose\" must be true or false");
  CHECK(wrong({{"timeline", 2}}) == "\"timeline\" must be a string");
  CHECK(wrong({{"verifiers", json::array()}}) == "\"verifiers\" must be an object");
  CHECK_FALSE(agent::from_wire<agent::PlanAnswer>(json{{"bytes", -1}}).has_value());
}
