#pragma once

#include <string>
#include <vector>

namespace pgmahout::report {

/// One column of a text table.
struct Column {
  std::string title;
  int spare = 0;  ///< on a narrow terminal the highest is dropped first; 0: never
};

/// Columns and the cells below them; each row has a cell for each column.
struct Table {
  std::vector<Column> columns;
  std::vector<std::vector<std::string>> rows;
};

/// The table with two blanks between columns and a dash for an empty cell. Spare columns are
/// dropped until the lines fit into `width` bytes.
[[nodiscard]] std::string table_text(const Table& table, int width);

}  // namespace pgmahout::report
