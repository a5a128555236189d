#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "controller/decide/drill/judge.hpp"
#include "controller/report/drill_html.hpp"
#include "controller/report/drill_output.hpp"
#include "controller/report/drill_words.hpp"
#include "golden.hpp"
#include "report/sample_drill.hpp"
#include "text.hpp"

using namespace pgmahout;

namespace {

model::DrillReport good_drill() {
  auto report = test::sample_drill();
  report.wanted = 1;
  report.rounds.pop_back();
  report.statistics.pop_back();
  report.error.reset();
  return report;
}

std::size_t occurrences(const std::string& text, const std::string& part) {
  std::size_t count = 0;
  for (auto at = text.find(part); at != std::string::npos; at = text.find(part, at + 1)) ++count;
  return count;
}

}  // namespace

TEST_CASE("a drill of one round is its steps by time, and a conclusion") {
  CHECK(report::drill_text(good_drill(), {.colour = false, .width = 90}) ==
        "drill power of cluster zoo, 1 of 1 rounds\n"
        "\n"
        "round 1: passed; fault on postgres1, primary postgres1 -> postgres2\n"
        "  no write was acknowledged for 2.51 s; 384 were acknowledged, 3 refused and 1 unknown;\n"
        "  none was lost or duplicated; no split brain\n"
        "since the break  what\n"
        "-0.01 s          last acknowledged write\n"
        "+1.90 s          virtual IP on another node\n"
        "+2.02 s          first write without success\n"
        "+2.30 s          new primary seen\n"
        "+2.50 s          first acknowledged write\n"
        "+6.40 s          old primary back as standby\n"
        "+7.20 s          all is well\n"
        "\n"
        "all rounds passed: nothing was lost or duplicated, and there was no split brain\n");
}

TEST_CASE("the text shows the failures and the statistics of all rounds") {
  const auto text = report::drill_text(test::sample_drill(), {.colour = false, .width = 90});
  for (const char* part :
       {"round 2: FAILED; fault on postgres1, primary postgres1 -> none\n",
        "  no write was acknowledged for 8.01 s, and writes had not resumed;",
        "2 lost, 1 duplicated;",
        "5 commits with two writable nodes; the\n  cluster did not become healthy again\n",
        "  postgres3 lacks 117, 118\n", "  duplicated: 90\n", "  remark: not well: postgres1",
        "of all rounds      min     median  max     rounds\n",
        "gap in the writes  2.51 s  2.51 s  2.51 s  1\n",
        "ended early: round 3 was not begun: the cluster has not healed; see pgmahout status\n"})
    CHECK_MESSAGE(contains(text, part), part << " is not in " << text);
}

TEST_CASE("colours are for terminals only") {
  CHECK(
      contains(report::drill_text(good_drill(), {.colour = true, .width = 90}), "\033[32mpassed"));
  CHECK_FALSE(contains(report::drill_text(good_drill(), {.colour = false, .width = 90}), "\033["));
}

TEST_CASE("golden: two drills side by side for programs") {
  const auto after = decide::figures_of(test::sample_drill());
  auto before = after;
  before.at.clear();
  before.lost = 0;
  test::check_golden(report::drill_comparison_json(before, after),
                     "tests/schemas/comparison/two.json");
}

TEST_CASE("two drills stand side by side") {
  model::DrillFigures before{.cluster = "zoo",
                             .scenario = "power",
                             .at = "2026-02-01T12:00:00Z",
                             .rounds = 2,
                             .lost = 1,
                             .statistics = {{"gap", "gap in the writes", 2, 3000, 3500, 4000}}};
  model::DrillFigures after{.cluster = "zoo",
                            .scenario = "power",
                            .rounds = 3,
                            .statistics = {{"gap", "gap in the writes", 3, 2000, 2500, 4000},
                                           {"healthy", "all is well", 3, 5000, 6000, 7000}}};
  CHECK(report::drill_comparison(before, after, {.colour = false, .width = 90}) ==
        "drills of cluster zoo\n"
        "power                            2026-02-01T12:00:00Z  now     change\n"
        "rounds                           2                     3       +1\n"
        "gap in the writes, median        3.50 s                2.50 s  -1.00 s\n"
        "all is well, median              -                     6.00 s  -\n"
        "lost writes                      1                     0       -1\n"
        "duplicated writes                0                     0       +0\n"
        "commits with two writable nodes  0                     0       +0\n");
}

TEST_CASE("golden: the drill for programs") {
  test::check_golden(report::drill_json(test::sample_drill()), "tests/schemas/drill/whole.json");
}

TEST_CASE("golden: the page of a drill") {
  test::check_golden(report::drill_html(test::sample_drill()),
                     "tests/unit/report/golden/drill.html");
}

TEST_CASE("the page needs nothing besides itself, and runs nothing") {
  const auto page = report::drill_html(test::sample_drill());
  for (const char* part : {"http:", "https:", "<script", "<link", "url(", "src=", "onload"})
    CHECK_FALSE_MESSAGE(contains(page, part), part);
  CHECK(occurrences(page, "<svg ") == 2);
  CHECK(occurrences(page, "<title id=") == 2);
}

TEST_CASE("text from the nodes is escaped in HTML") {
  CHECK(report::escaped("a<b>&\"c\"") == "a&lt;b&gt;&amp;&quot;c&quot;");
  CHECK(contains(report::drill_html(test::sample_drill()), "does not run &lt;now&gt;"));
}

TEST_CASE("a round of which nothing was seen has a picture all the same") {
  const auto picture = report::drill_plot({.broken = "n0", .lanes = {{.node = "n0"}}});
  CHECK(contains(picture, "</svg>"));
  CHECK_FALSE(contains(picture, "nan"));
  CHECK_FALSE(contains(picture, "inf"));
}

TEST_CASE("long lists of numbers are cut") {
  std::vector<std::int64_t> numbers(13, 5);
  CHECK(report::listed_numbers(numbers) == "5, 5, 5, 5, 5, 5, 5, 5, 5, 5 and 3 more");
  CHECK(report::listed_numbers({1, 2}) == "1, 2");
}

TEST_CASE("the exit code says how a drill ended") {
  using model::ErrorKind;
  using model::ExitCode;
  auto report = good_drill();
  CHECK(exit_code(report) == ExitCode::ok);
  report.rounds.front().two_writers = 1;
  CHECK(exit_code(report) == ExitCode::not_as_it_should_be);
  report = good_drill();
  report.error = model::Error{.kind = ErrorKind::interrupted};
  CHECK(exit_code(report) == ExitCode::interrupted);
  report.error->kind = ErrorKind::refused;
  CHECK(exit_code(report) == ExitCode::not_as_it_should_be);
  report.rounds.clear();
  CHECK(exit_code(report) == ExitCode::refused);
}
