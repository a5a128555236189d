#include "node/agent/request.hpp"

#include <doctest/doctest.h>

#include <map>

#include "node/agent/operation.hpp"
#include "ports/agent/wire.hpp"

using namespace pgmahout;
using agent::Caller;
using agent::Request;

namespace {

bool is_accepted(const std::string& text) {
  const auto request = Request::parse(text);
  return request && agent::find_operation(*request, Caller::controller).has_value();
}

}  // namespace

TEST_CASE("requests that are understood") {
  CHECK(is_accepted(R"({"version":1,"operation":"observe"})"));
  CHECK(is_accepted(R"({"version":")" PGMAHOUT_VERSION
                    R"(","operation":"clone","primary":"a","replace":true,)"
                    R"("start":true,"max_rate":"1M","deadline":86400})"));
  CHECK(is_accepted(R"({"version":1,"operation":"rejoin","primary":"a"})"));
  CHECK(is_accepted(R"({"version":1,"operation":"unfence"})"));
  const auto request =
      Request::parse(R"({"version":")" PGMAHOUT_VERSION R"(","operation":"stop","deadline":7})");
  CHECK(request->deadline(ports::Duration{1}) == std::chrono::seconds(7));
  CHECK(Request::parse(R"({"version":")" PGMAHOUT_VERSION R"(","operation":"stop"})")
            ->deadline(ports::Duration{1}) == ports::Duration{1});
}

TEST_CASE("requests that are refused") {
  for (const char* bad : {"",
                          "{",
                          "[]",
                          "null",
                          "1",
                          "{}",
                          R"({"version":1})",
                          R"({"operation":"observe"})",
                          R"({"version":2,"operation":"observe"})",
                          R"({"version":"1","operation":"observe"})",
                          R"({"version":1,"operation":5})",
                          R"({"version":1,"operation":"rm"})",
                          R"({"version":1,"operation":"observe","extra":1})",
                          R"({"version":1,"operation":"start","replace":true})",
                          R"({"version":1,"operation":"rejoin","primary":"a","replace":true})",
                          R"({"version":1,"operation":"unfence","primary":"a"})",
                          R"({"version":1,"operation":"observe","deadline":0})",
                          R"({"version":1,"operation":"observe","deadline":86401})",
                          R"({"version":1,"operation":"observe","deadline":"5"})",
                          R"({"version":1,"operation":"observe","deadline":1.5})",
                          R"({"version":1,"operation":"observe"} {})",
                          "\xff\xfe"})
    CHECK_MESSAGE(!is_accepted(bad), bad);
}

TEST_CASE("only a lasting request may come from another version") {
  CHECK(Request::parse(R"({"version":1,"operation":"fence"})"));
  for (const char* other :
       {R"({"version":1,"operation":"clone"})", R"({"version":"9.9.0","operation":"clone"})"})
    CHECK(Request::parse(other).error().what.ends_with("run site.yml"));
}

TEST_CASE("fields of another type are refused, not guessed") {
  const auto request = Request::parse(R"({"version":")" PGMAHOUT_VERSION
                                      R"(","operation":"clone","replace":"yes","primary":7})");
  REQUIRE(request.has_value());
  CHECK_FALSE(request->boolean("replace", false).has_value());
  CHECK_FALSE(request->text("primary").has_value());
  CHECK(*request->boolean("start", true));
  CHECK(request->text("max_rate")->empty());
}

TEST_CASE("an error survives a JSON round trip") {
  const model::Error error{
      .kind = model::ErrorKind::no_answer, .what = "w", .node = "n", .command = "c", .hint = "h"};
  CHECK(agent::error_from_json(agent::to_json(error), "other") == error);
  CHECK(agent::error_from_json(nlohmann::json::object(), "other").node == "other");
}

TEST_CASE("every operation has a name of its own and a bounded time") {
  for (const auto& one : agent::operations()) {
    int same = 0;
    for (const auto& other : agent::operations()) same += one.name == other.name ? 1 : 0;
    CHECK(same == 1);
    CHECK(one.deadline > ports::Duration{0});
  }
}

// Which caller may order which operation. A test compares docs/security.md with this table.
TEST_CASE("a node's key may order only what nodes need of each other") {
  const std::map<std::string_view, Caller> askers{{"attach", Caller::node},
                                                  {"backup", Caller::node},
                                                  {"backups", Caller::node},
                                                  {"beliefs", Caller::node},
                                                  {"cancel", Caller::node},
                                                  {"clone", Caller::node},
                                                  {"clusters", Caller::controller},
                                                  {"contents", Caller::controller},
                                                  {"save-wal", Caller::controller},
                                                  {"wal-end", Caller::controller},
                                                  {"evidence", Caller::node},
                                                  {"facts", Caller::controller},
                                                  {"failover", Caller::node},
                                                  {"fence", Caller::node},
                                                  {"foresee-restart", Caller::node},
                                                  {"lacks", Caller::controller},
                                                  {"restore-table", Caller::controller},
                                                  {"history", Caller::node},
                                                  {"hold", Caller::node},
                                                  {"inspect", Caller::controller},
                                                  {"ledger", Caller::controller},
                                                  {"last-wal", Caller::node},
                                                  {"lease", Caller::node},
                                                  {"let-go", Caller::node},
                                                  {"mark", Caller::node},
                                                  {"marks", Caller::node},
                                                  {"move", Caller::controller},
                                                  {"site", Caller::controller},
                                                  {"note-mark", Caller::controller},
                                                  {"given-up", Caller::controller},
                                                  {"observe", Caller::node},
                                                  {"pause", Caller::node},
                                                  {"pooler-hold", Caller::node},
                                                  {"pooler-release", Caller::node},
                                                  {"probe-read", Caller::controller},
                                                  {"probe-write", Caller::controller},
                                                  {"queries", Caller::controller},
                                                  {"reindex", Caller::controller},
                                                  {"rehearse", Caller::node},
                                                  {"rejoin", Caller::node},
                                                  {"release", Caller::node},
                                                  {"reload", Caller::node},
                                                  {"restart", Caller::node},
                                                  {"restart-primary", Caller::node},
                                                  {"restore-aside", Caller::controller},
                                                  {"restore-dump", Caller::controller},
                                                  {"restore-give-up", Caller::controller},
                                                  {"restore-lead", Caller::controller},
                                                  {"restore-plan", Caller::controller},
                                                  {"restore-prepare", Caller::controller},
                                                  {"restore-turn", Caller::controller},
                                                  {"restore-try", Caller::node},
                                                  {"resume", Caller::node},
                                                  {"revive", Caller::node},
                                                  {"start", Caller::node},
                                                  {"status", Caller::node},
                                                  {"stop", Caller::node},
                                                  {"switchover", Caller::node},
                                                  {"go-alone", Caller::node},
                                                  {"note-alone", Caller::node},
                                                  {"survivor-lead", Caller::controller},
                                                  {"survivor-stop", Caller::controller},
                                                  {"timeline", Caller::node},
                                                  {"unfence", Caller::node},
                                                  {"unlogged", Caller::node},
                                                  {"upgrade", Caller::node},
                                                  {"vip-drop", Caller::node},
                                                  {"vip-take", Caller::node},
                                                  {"wal-so-far", Caller::node},
                                                  {"watch", Caller::controller},
                                                  {"ways", Caller::node},
                                                  {"catch-up", Caller::node},
                                                  {"witness-freeze", Caller::node},
                                                  {"witness-wal", Caller::node},
                                                  {"work", Caller::node}};
  for (const auto& operation : agent::operations()) {
    CAPTURE(operation.name);
    REQUIRE(askers.contains(operation.name));
    const nlohmann::json asked{{"version", agent::version_for(operation.name)},
                               {"operation", operation.name}};
    const auto request = Request::parse(asked.dump());
    REQUIRE(request.has_value());
    CHECK(agent::find_operation(*request, Caller::controller).has_value());
    const auto by_key = agent::find_operation(*request, Caller::node);
    CHECK(by_key.has_value() == (askers.at(operation.name) == Caller::node));
    if (!by_key) CHECK(by_key.error().kind == model::ErrorKind::refused);
  }
}
