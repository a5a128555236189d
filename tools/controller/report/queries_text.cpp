#include "controller/report/queries_text.hpp"

#include <algorithm>
#include <sstream>

#include "controller/report/text_table.hpp"
#include "model/json.hpp"

namespace pgmahout::report {

namespace {

struct QueryColumn {
  const char* title;
  const char* field;
};

std::string query_cell(const nlohmann::json& value) {
  if (value.is_null()) return "";
  if (value.is_string()) return value.get<std::string>();
  if (value.is_boolean()) return value.get<bool>() ? "yes" : "";
  if (!value.is_array()) return value.dump();
  std::string list;
  for (const auto& each : value) list += (list.empty() ? "" : ",") + each.dump();
  return list;
}

std::string on_one_line(const std::string& statement, std::size_t longest) {
  std::istringstream words(statement);
  std::string line;
  for (std::string word; words >> word;) line += (line.empty() ? "" : " ") + word;
  if (line.size() <= longest) return line;
  const auto is_inside_character = [](char byte) {
    return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80U;
  };
  std::size_t end = longest - 3;
  while (end > 0 && is_inside_character(line[end])) --end;
  return line.substr(0, end) + "...";
}

// The statement gets the room that the other columns leave.
std::string query_table(const nlohmann::json& rows, const std::vector<QueryColumn>& columns,
                        int width) {
  constexpr int kShortestStatement = 40;
  if (!rows.is_array() || rows.empty()) return "none\n";
  Table table{.rows = std::vector<std::vector<std::string>>(rows.size())};
  int room = width;
  for (const auto& [title, field] : columns) {
    table.columns.push_back({title});
    auto widest = table.columns.back().title.size();
    for (std::size_t row = 0; row < rows.size(); ++row) {
      table.rows[row].push_back(rows[row].contains(field) ? query_cell(rows[row][field]) : "");
      widest = std::max(widest, table.rows[row].back().size());
    }
    room -= static_cast<int>(widest) + 2;
  }
  table.columns.push_back({"statement"});
  for (std::size_t row = 0; row < rows.size(); ++row)
    table.rows[row].push_back(
        on_one_line(model::field<std::string>(rows[row], "query", ""),
                    static_cast<std::size_t>(std::max(room, kShortestStatement))));
  return table_text(table, width);
}

}  // namespace

std::string queries_text(const nlohmann::json& queries, int width) {
  const auto part = [&](const char* name) { return queries.value(name, nlohmann::json()); };
  const std::string heaviest = part("statements").is_null()
                                   ? "unknown: add {name: pg_stat_statements, database: postgres} "
                                     "to pgmahout_extensions, and run pgmahout apply\n"
                                   : query_table(part("statements"),
                                                 {{"%", "percent"},
                                                  {"total ms", "total_ms"},
                                                  {"calls", "calls"},
                                                  {"mean ms", "mean_ms"},
                                                  {"role", "role"},
                                                  {"database", "database"}},
                                                 width);
  return "The statements that took the most time on " +
         model::field<std::string>(queries, "node", "") + ":\n" + heaviest +
         "\nSessions that wait for a lock:\n" +
         query_table(part("waits"),
                     {{"pid", "pid"},
                      {"seconds", "seconds"},
                      {"blocked by", "blocked_by"},
                      {"role", "role"},
                      {"database", "database"}},
                     width) +
         "\nTransactions that block others, or are older than 10 s:\n" +
         query_table(part("transactions"),
                     {{"pid", "pid"},
                      {"seconds", "seconds"},
                      {"blocks", "blocks"},
                      {"state", "state"},
                      {"role", "role"},
                      {"database", "database"}},
                     width);
}

}  // namespace pgmahout::report
