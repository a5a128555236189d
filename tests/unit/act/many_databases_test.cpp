#include <doctest/doctest.h>

#include "fake_node.hpp"
#include "node/act/upkeep/statistics_keeper.hpp"
#include "node/observe/collations.hpp"
#include "node/observe/sql_values.hpp"

using namespace pgmahout;

namespace {

// A hundred databases without tables, each of whose logins takes two seconds.
struct HundredDatabases : ports::Sql {
  struct Session : ports::SqlSession {
    model::Result<ports::Rows> run(const ports::Query& query,
                                   const ports::Deadline& /*deadline*/) override {
      ports::Rows rows;
      if (query.text == observe::kOpenDatabases)
        for (int number = 0; number < 100; ++number) rows.rows.push_back({std::to_string(number)});
      else if (query.text.starts_with("SELECT current_setting") ||
               query.text.contains("AS counters") || query.text.contains("pg_backend_pid"))
        rows.rows.push_back({"t"});
      return rows;
    }
  };

  model::Result<std::unique_ptr<ports::SqlSession>> connect(
      const ports::SqlTarget& target, const ports::Deadline& deadline) override {
    ++logins[target.database];
    deadline.sleep(std::chrono::seconds(2));
    if (deadline.over()) return std::unexpected(model::Error{.kind = model::ErrorKind::no_answer});
    if (target.database == "7")
      return std::unexpected(model::Error{.what = "setlocale() fails", .sqlstate = "22023"});
    return std::make_unique<Session>();
  }

  std::map<std::string, int> logins;
};

}  // namespace

TEST_CASE("the collations of many databases are read for as long as that moves") {
  HundredDatabases sql;
  FakeClock clock;
  CHECK(observe::ask_collations(sql, {}, ports::Deadline(clock, std::chrono::seconds(60))));
  CHECK(sql.logins["99"] == 1);
}

TEST_CASE("a database without its locale is not visited for statistics again and again") {
  FakeNode node;
  HundredDatabases sql;
  const auto context = act::with_sql_port(node.context(), sql);
  act::StatisticsKeeper keeper(context, context);
  keeper.poll();
  const int first = sql.logins["7"];
  keeper.poll();
  CHECK(first > 0);
  CHECK(sql.logins["7"] == first);
}
