#pragma once

#include <algorithm>
#include <map>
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

/// PostgreSQL's parameters with their names in lower case, for a look-up by name.
[[nodiscard]] inline std::map<std::string, std::string> with_lower_case_names(
    const std::map<std::string, std::string>& parameters) {
  std::map<std::string, std::string> result;
  for (const auto& [name, value] : parameters) result[lower_case(name)] = value;
  return result;
}

}  // namespace pgmahout::model
