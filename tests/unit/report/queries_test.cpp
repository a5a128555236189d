#include <doctest/doctest.h>

#include "controller/report/queries_text.hpp"
#include "golden.hpp"

using namespace pgmahout;

TEST_CASE("the queries are three tables, with a statement on each line") {
  auto queries = nlohmann::json::parse(
      std::ifstream(source_directory() + "/tests/schemas/queries/blocked.json"));
  test::check_golden(report::queries_text(queries, 100), "tests/unit/report/golden/queries.txt");
  queries["statements"] = nullptr;
  CHECK(report::queries_text(queries, 100).contains("add {name: pg_stat_statements"));
}
