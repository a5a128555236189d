#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace pgmahout::report {

/// Formatting options for text output.
struct TextStyle {
  bool colour = false;
  int width = 80;  ///< columns; lines are wrapped at blanks to fit
};

/// The style for stdout. Colours are used only on a terminal, and never with NO_COLOR set
/// (no-color.org) or TERM=dumb. The width is the terminal's, else COLUMNS, else unlimited, so that
/// a pipe or a file loses no column.
[[nodiscard]] TextStyle stdout_style();

/// Wraps at blanks into lines of at most `width` bytes; a longer word has a line of its own.
[[nodiscard]] std::vector<std::string> wrap(std::string_view text, int width);

/// Wraps the text, indented by `margin`, and ends each line. `mark` precedes only the first line.
[[nodiscard]] std::string indented(std::string_view text, std::size_t margin, std::string_view mark,
                                   int width);

}  // namespace pgmahout::report
