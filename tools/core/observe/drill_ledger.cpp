#include "observe/drill_ledger.hpp"

#include <array>

#include "model/json.hpp"
#include "model/parse.hpp"

namespace pgmahout::observe {

namespace {

// The table has no key, because a duplicate number must be detected rather than rejected. kQuietly
// suppresses the notices of DROP IF EXISTS.
constexpr const char* kQuietly = "SET client_min_messages = warning";
constexpr const char* kDrop = "DROP SCHEMA IF EXISTS pgmahout_drill CASCADE";
constexpr const char* kMakeSchema = "CREATE SCHEMA pgmahout_drill";
constexpr const char* kMakeTable = "CREATE TABLE pgmahout_drill.ledger (id bigint NOT NULL)";
// These go through Pgpool-II. The SQL comment keeps it from using a standby or its query cache.
constexpr const char* kWhich =
    "/*NO LOAD BALANCE*/ SELECT to_regclass('pgmahout_drill.ledger')::oid::text";
constexpr const char* kNewest =
    "/*NO LOAD BALANCE*/ SELECT coalesce(max(id), 0)::text FROM pgmahout_drill.ledger";
// Consecutive numbers have the same distance from their rank.
constexpr const char* kRanges =
    "SELECT min(id)::text, max(id)::text FROM (SELECT id, id - row_number() OVER (ORDER BY id) "
    "AS island FROM (SELECT DISTINCT id FROM pgmahout_drill.ledger) AS numbers) AS islands "
    "GROUP BY island ORDER BY min(id)";
constexpr const char* kDoubled =
    "SELECT id::text FROM pgmahout_drill.ledger GROUP BY id HAVING count(*) > 1 ORDER BY id";

model::Error not_read(const std::string& what) {
  return {.what = "cannot parse the drill's test writes: " + what,
          .hint = "is the same version of pgmahout installed on every node?"};
}

std::int64_t number_in(const std::optional<std::string>& cell) {
  return model::leading_number<std::int64_t>(cell.value_or("")).value_or(0);
}

}  // namespace

model::Result<void> make_ledger(ports::Sql& sql, const ports::SqlTarget& target,
                                const ports::Deadline& deadline) {
  const std::array<ports::Query, 4> statements{
      {{kQuietly, {}}, {kDrop, {}}, {kMakeSchema, {}}, {kMakeTable, {}}}};
  return model::without_value(sql.run(target, statements, deadline));
}

model::Result<std::optional<std::string>> ledger_mark(ports::Sql& sql,
                                                      const ports::SqlTarget& target,
                                                      const ports::Deadline& deadline) {
  const auto which = ports::query(sql, target, {kWhich, {}}, deadline);
  if (!which) return std::unexpected(which.error());
  if (which->rows.empty() || !which->rows.front().at(0)) return std::nullopt;
  const auto newest = ports::query(sql, target, {kNewest, {}}, deadline);
  if (!newest) return std::unexpected(newest.error());
  return *which->rows.front().at(0) + ":" + newest->rows.at(0).at(0).value_or("");
}

model::Result<void> drop_ledger(ports::Sql& sql, const ports::SqlTarget& target,
                                const ports::Deadline& deadline) {
  const std::array<ports::Query, 2> statements{{{kQuietly, {}}, {kDrop, {}}}};
  return model::without_value(sql.run(target, statements, deadline));
}

// No parameter is needed for a plain number, and most clients use the simple query protocol too.
std::string insert_number(std::int64_t number) {
  return "INSERT INTO pgmahout_drill.ledger (id) VALUES (" + std::to_string(number) + ")";
}

model::Result<model::LedgerRows> read_ledger(ports::Sql& sql, const ports::SqlTarget& target,
                                             const ports::Deadline& deadline) {
  const std::array<ports::Query, 2> statements{{{kRanges, {}}, {kDoubled, {}}}};
  const auto answers = sql.run(target, statements, deadline);
  if (!answers) return std::unexpected(answers.error());
  model::LedgerRows rows;
  for (const auto& row : answers->front().rows)
    rows.numbers.push_back({number_in(row.at(0)), number_in(row.at(1))});
  for (const auto& row : answers->back().rows) rows.doubled.push_back(number_in(row.at(0)));
  return rows;
}

nlohmann::json to_json(const model::LedgerRows& rows) {
  nlohmann::json numbers = nlohmann::json::array();
  for (const auto& range : rows.numbers)
    numbers.push_back(nlohmann::json::array({range.from, range.to}));
  return {{"numbers", numbers}, {"doubled", rows.doubled}};
}

model::Result<model::LedgerRows> ledger_from_json(const nlohmann::json& json) {
  try {
    model::LedgerRows rows;
    for (const auto& range : json.at("numbers"))
      rows.numbers.push_back({range.at(0).get<std::int64_t>(), range.at(1).get<std::int64_t>()});
    for (const auto& number : json.at("doubled"))
      rows.doubled.push_back(number.get<std::int64_t>());
    return rows;
  } catch (const nlohmann::json::exception& error) {
    return std::unexpected(not_read(error.what()));
  }
}

}  // namespace pgmahout::observe
