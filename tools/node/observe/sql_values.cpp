#include "node/observe/sql_values.hpp"

#include <algorithm>

#include "model/parse.hpp"

namespace pgmahout::observe {

std::optional<std::string> RowReader::optional_text() {
  return next_ < row_.size() ? row_[next_++] : std::nullopt;
}

std::optional<std::int64_t> RowReader::optional_number() {
  const auto digits = optional_text();
  if (!digits) return std::nullopt;
  return model::leading_number<std::int64_t>(*digits).value_or(0);
}

std::string cell(const ports::Rows& rows, const ports::Row& row, const std::string& column) {
  const auto found = std::ranges::find(rows.columns, column);
  const auto index = static_cast<std::size_t>(found - rows.columns.begin());
  return index < row.size() ? row[index].value_or("") : std::string();
}

std::vector<std::string> first_column(const ports::Rows& rows) {
  std::vector<std::string> texts;
  for (const ports::Row& cells : rows.rows) texts.push_back(RowReader(cells).text());
  return texts;
}

}  // namespace pgmahout::observe
