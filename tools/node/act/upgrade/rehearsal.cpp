#include "node/act/upgrade/rehearsal.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/parse.hpp"
#include "node/act/upgrade/carry_over.hpp"
#include "node/act/upgrade/last_writes.hpp"

namespace pgmahout::act::upgrade {

namespace {

constexpr ports::Duration kRehearsalCatchUp{600000};
constexpr ports::Duration kLongestWriteStop{1000};
constexpr int kTriesAtBusyTable = 5;

/// Compares the tables of one database.
struct Comparison {
  const Context& serving;
  ports::SqlSession& source;
  ports::SqlSession& target;
  ports::SqlSession& locker;
  ports::SqlSession& watcher;

  [[nodiscard]] Done run(ports::SqlSession& session, const std::string& statement) const {
    return execute(serving, session, {.text = statement});
  }

  // The count of rows if both have the same ones.
  [[nodiscard]] model::Result<std::optional<std::int64_t>> compare(const std::string& table) const {
    const ports::Query sum{.text =
                               "SELECT count(*) || ' ' || coalesce(sum(hashtextextended("
                               "ROW(t.*)::text COLLATE \"C\", 0)), 0) FROM ONLY " +
                               table + " t"};
    const auto sums =
        ports::at_once(serving.runner, std::array{&source, &target},
                       [&](ports::SqlSession* in) { return ask_column(serving, *in, sum); });
    for (const auto& each : sums)
      if (!each) return std::unexpected(each.error());
    if (sums[0] != sums[1]) return std::nullopt;
    return model::leading_number<std::int64_t>(sums[0]->at(0)).value_or(0);
  }

  // Writers wait only until both sides have their snapshots.
  [[nodiscard]] Done take_equal_snapshots(const std::string& table) const {
    auto done = catch_up(within(serving, kRehearsalCatchUp), watcher);
    if (done)
      done = run(locker,
                 "BEGIN; SET LOCAL lock_timeout = '500ms'; LOCK ONLY " + table + " IN SHARE MODE");
    if (done) done = catch_up(within(serving, kLongestWriteStop), watcher);
    for (auto* session : {&source, &target})
      if (done) done = run(*session, "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
    const auto released = run(locker, "ROLLBACK");
    return done ? released : done;
  }

  [[nodiscard]] model::Result<std::optional<std::int64_t>> compare_at_rest(
      const std::string& table) const {
    auto done = take_equal_snapshots(table);
    for (int tries = 1; !done && tries < kTriesAtBusyTable; ++tries) {
      serving.deadline.sleep(kLongestWriteStop);
      done = take_equal_snapshots(table);
    }
    if (!done)
      return std::unexpected(
          model::Error{.what = table + " is too busy to compare: " + done.error().what,
                       .hint = "try again at a quieter time"});
    auto rows = compare(table);
    for (auto* session : {&source, &target})
      if (done = run(*session, "ROLLBACK"); !done) return std::unexpected(done.error());
    return rows;
  }
};

struct Tally {
  std::int64_t tables = 0;
  std::int64_t rows = 0;
  std::vector<std::string> differing;
};

Done compare_tables(const Comparison& comparison, const std::string& database, Tally& tally) {
  const auto tables =
      ask_column(comparison.serving, comparison.source,
                 {.text = fmt::format("SELECT name FROM ({}) AS tables", kUsersTables)});
  if (!tables) return std::unexpected(tables.error());
  for (const auto& table : *tables) {
    auto rows = comparison.compare(table);
    if (rows && !*rows) rows = comparison.compare_at_rest(table);
    if (!rows) return std::unexpected(rows.error());
    ++tally.tables;
    tally.rows += rows->value_or(0);
    if (!*rows) tally.differing.push_back(fmt::format("{}: {}", database, table));
  }
  return {};
}

Done rehearse_cluster(const Context& serving, const Context& other, ports::SqlSession& source) {
  const auto target = open_session(other);
  if (!target) return std::unexpected(target.error());
  auto done = catch_up(within(serving, kRehearsalCatchUp), source);
  if (done) done = carry_roles(serving, source, other, **target);
  return done ? await_standbys(within(other, kRehearsalCatchUp), **target) : done;
}

}  // namespace

model::Result<std::string> rehearse_switch(const Context& context, const Record& record,
                                           const OnStep& on_step) {
  const auto both = BothVersions::open(context, record);
  if (!both) return std::unexpected(both.error());
  const Context other = both->beside(record.other());
  const auto watcher = open_session(context);
  if (!watcher) return std::unexpected(watcher.error());
  on_step("comparing the schemas");
  if (auto done = foresee_switch(context, record); !done) return std::unexpected(done.error());
  on_step("waiting for the copy and its standbys to catch up");
  if (auto done = rehearse_cluster(context, other, **watcher); !done)
    return std::unexpected(done.error());
  Tally tally;
  const auto done =
      in_each_database(context, [&](const std::string& database, ports::SqlSession& source) {
        on_step("comparing the tables of " + database);
        const auto target = open_session(other, database);
        const auto locker = open_session(context, database);
        if (!target || !locker) return model::without_value(target ? locker : target);
        if (auto carried = carry_sequences(context, source, **target); !carried) return carried;
        return compare_tables({context, source, **target, **locker, **watcher}, database, tally);
      });
  if (!done) return std::unexpected(done.error());
  if (tally.differing.empty())
    return fmt::format("both versions have the same {} rows in {} tables", tally.rows,
                       tally.tables);
  return std::unexpected(model::Error{
      .what = fmt::format("these tables differ between the versions: {}",
                          fmt::join(tally.differing, ", ")),
      .hint = record.is_switched() ? "do not go back"
                                   : "do not switch; pgmahout upgrade build makes a new copy"});
}

}  // namespace pgmahout::act::upgrade
