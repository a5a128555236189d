#include <doctest/doctest.h>

#include "controller/decide/drill/judge.hpp"
#include "controller/observe/drill_figures.hpp"
#include "controller/report/drill_output.hpp"
#include "observe/drill_ledger.hpp"
#include "report/sample_drill.hpp"

using namespace pgmahout;

TEST_CASE("the rows of a ledger survive a JSON round trip") {
  const model::LedgerRows rows{.numbers = {{1, 40}, {42, 42}}, .doubled = {7}};
  CHECK(observe::ledger_from_json(observe::to_json(rows)) == rows);
  CHECK(observe::to_json(rows).dump() == R"({"doubled":[7],"numbers":[[1,40],[42,42]]})");
}

TEST_CASE("an answer of another form is an error") {
  for (const char* said : {"{}", R"({"numbers":[[1]],"doubled":[]})", R"({"numbers":3})",
                           R"({"numbers":[["a",2]],"doubled":[]})"})
    CHECK_FALSE(observe::ledger_from_json(nlohmann::json::parse(said)));
}

TEST_CASE("the figures to compare are read from a printed report") {
  const auto report = test::sample_drill();
  const auto read = observe::figures_in(report::drill_json(report), "a.json");
  REQUIRE(read);
  const auto figures = decide::figures_of(report);
  CHECK(read->cluster == figures.cluster);
  CHECK(read->scenario == figures.scenario);
  CHECK(read->at == figures.at);
  CHECK(read->rounds == figures.rounds);
  CHECK(read->lost == figures.lost);
  CHECK(read->doubled == figures.doubled);
  CHECK(read->two_writers == figures.two_writers);
  CHECK(read->statistics == figures.statistics);
}

TEST_CASE("a file that is not a drill report is refused, and named") {
  for (const char* text : {"", "[]", "{}", R"({"cluster":"zoo","scenario":"crash","rounds":4})"}) {
    const auto read = observe::figures_in(text, "a.json");
    REQUIRE_FALSE(read);
    CHECK(read.error().kind == model::ErrorKind::invalid);
    CHECK(read.error().where->file == "a.json");
  }
  CHECK_FALSE(observe::read_figures("/nowhere/a.json"));
}
