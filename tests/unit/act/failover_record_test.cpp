#include "node/act/failover/failover_record.hpp"

#include <doctest/doctest.h>

#include "controller/observe/history_json.hpp"
#include "observe/read_journal.hpp"

namespace pgmahout {

namespace {

constexpr ports::TimePoint kBegan{std::chrono::seconds{100}};

act::FailoverRecord whole_record() {
  return {.from = "n1",
          .to = "n2",
          .why = "n1 does not answer",
          .verdict = {model::Loss::none, "2 + 1 > 2"},
          .history = model::TimelineHistory{{3}, {{{1}, {0x2000000}}, {{2}, {0x3000000}}}},
          .heard = kBegan - ports::Duration{1200},
          .began = kBegan,
          .ended = kBegan + ports::Duration{800}};
}

}  // namespace

TEST_CASE("a record has the reason, the timeline fork and the length of the gap") {
  const auto json = act::to_json(whole_record());
  CHECK(json == nlohmann::json{{"certificate", "failover"},
                               {"from", "n1"},
                               {"to", "n2"},
                               {"why", "n1 does not answer"},
                               {"loss", "none"},
                               {"proof", "2 + 1 > 2"},
                               {"took_ms", 800},
                               {"timeline", 3},
                               {"parent", 2},
                               {"fork", "0/3000000"},
                               {"heard_ms_ago", 1200},
                               {"gap_ms", 2000}});
}

TEST_CASE("values that are unknown when a failover ends are left out of its record") {
  auto record = whole_record();
  record.history.reset();
  record.heard.reset();
  const auto json = act::to_json(record);
  for (const char* field : {"timeline", "parent", "fork", "heard_ms_ago", "gap_ms"})
    CHECK_FALSE(json.contains(field));
}

TEST_CASE("a primary that was heard during the failover counts as heard 0 ms ago") {
  auto record = whole_record();
  record.heard = kBegan + ports::Duration{300};
  const auto json = act::to_json(record);
  CHECK(json.at("heard_ms_ago") == 0);
  // A primary that is shutting down is heard, and commits nothing.
  CHECK(json.at("gap_ms") == 800);
}

TEST_CASE("the history reader understands a failover's record") {
  auto line = act::to_json(whole_record());
  line.update({{"at", "2026-03-01T12:00:05.000Z"}, {"operation", "failover"}, {"id", "i"}});
  CHECK(observe::is_primary_change(line));
  const auto history = observe::history_from_json({{"journal", {line}},
                                                   {"since", ""},
                                                   {"complete", true},
                                                   {"files", nlohmann::json::array()},
                                                   {"server", nullptr}},
                                                  "n3");
  REQUIRE(history);
  REQUIRE(history->failovers.size() == 1);
  CHECK(history->failovers.front().gap_ms == 2000);
  CHECK(history->failovers.front().parent == model::TimelineSwitch{{2}, {0x3000000}});
}

}  // namespace pgmahout
