#include "model/parse.hpp"

#include <string>

#include "model/lower_case.hpp"

namespace pgmahout::model {

std::optional<bool> parse_flag(std::string_view text) {
  const std::string word = lower_case(text);
  if (word.empty() || word == "o") return std::nullopt;
  for (const std::string_view yes : {"on", "true", "yes", "1"})
    if (yes.starts_with(word)) return true;
  for (const std::string_view no : {"off", "false", "no", "0"})
    if (no.starts_with(word)) return false;
  return std::nullopt;
}

std::string_view trimmed(std::string_view text) {
  constexpr std::string_view kWhiteSpace = " \t\n\v\f\r";
  const auto first = text.find_first_not_of(kWhiteSpace);
  if (first == std::string_view::npos) return {};
  return text.substr(first, text.find_last_not_of(kWhiteSpace) - first + 1);
}

}  // namespace pgmahout::model
