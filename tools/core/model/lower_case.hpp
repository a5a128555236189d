#pragma once

#include <algorithm>
#include <string>
#include <string_view>

namespace pgmahout::model {

/// Converts ASCII letters to lower case. Parameter names and keyword values are case-insensitive in
/// PostgreSQL (guc_name_compare in guc.c) and Pgpool-II.
[[nodiscard]] inline std::string lower_case(std::string_view text) {
  std::string result(text);
  // Not tolower(): its result for other bytes depends on the locale.
  std::ranges::transform(result, result.begin(), [](char letter) {
    return letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
  });
  return result;
}

}  // namespace pgmahout::model
