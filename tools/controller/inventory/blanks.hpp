#pragma once

#include <string>

namespace pgmahout::inventory {

/// The text without white space at its ends.
[[nodiscard]] inline std::string without_blanks(const std::string& text) {
  constexpr const char* kBlanks = " \t\r\n\f\v";
  const std::size_t first = text.find_first_not_of(kBlanks);
  if (first == std::string::npos) return {};
  return text.substr(first, text.find_last_not_of(kBlanks) - first + 1);
}

}  // namespace pgmahout::inventory
