#include "settings/scalars.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

#include "model/parse.hpp"

namespace pgmahout::settings {

namespace {

constexpr std::size_t kShownLength = 60;
// Shorter text is useless as a password and reveals little of a longer one.
constexpr std::size_t kShortestSecret = 6;

bool is_one_of(const std::string& text, std::initializer_list<std::string_view> words) {
  return std::ranges::contains(words, text);
}

}  // namespace

std::optional<std::int64_t> as_integer(const Value& value) {
  constexpr double kExact = 9007199254740992.0;  // beyond it a double skips integers
  if (const auto* number = std::get_if<std::int64_t>(&value.data)) return *number;
  if (const auto* number = std::get_if<double>(&value.data))
    return std::trunc(*number) == *number && std::abs(*number) < kExact
               ? std::optional(static_cast<std::int64_t>(*number))
               : std::nullopt;
  return value.text() ? model::parse_number<std::int64_t>(*value.text()) : std::nullopt;
}

std::optional<double> as_number(const Value& value) {
  if (const auto* number = std::get_if<std::int64_t>(&value.data))
    return static_cast<double>(*number);
  const auto* number = std::get_if<double>(&value.data);
  const auto found = number         ? std::optional(*number)
                     : value.text() ? model::parse_number<double>(*value.text())
                                    : std::nullopt;
  return found && std::isfinite(*found) ? found : std::nullopt;
}

std::optional<bool> as_boolean(const Value& value) {
  if (const auto* flag = std::get_if<bool>(&value.data)) return *flag;
  const auto number = as_integer(value);
  if (number && (*number == 0 || *number == 1)) return *number == 1;
  if (!value.text()) return std::nullopt;
  std::string word = *value.text();
  std::ranges::transform(word, word.begin(), [](unsigned char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c | 0x20) : static_cast<char>(c);
  });
  if (is_one_of(word, {"true", "yes", "on", "y", "t"})) return true;
  if (is_one_of(word, {"false", "no", "off", "n", "f"})) return false;
  return std::nullopt;
}

std::optional<std::string> as_text(const Value& value) {
  if (value.vault) return std::nullopt;
  if (value.text()) return *value.text();
  if (const auto* number = std::get_if<std::int64_t>(&value.data))
    return fmt::format("{}", *number);
  if (const auto* number = std::get_if<double>(&value.data)) return fmt::format("{}", *number);
  return std::nullopt;
}

std::vector<std::string> words_between_commas(const std::string& text) {
  std::vector<std::string> words;
  for (std::size_t from = 0; from < text.size();) {
    const std::size_t end = std::min(text.find(',', from), text.size());
    from = std::min(text.find_first_not_of(' ', from), end);
    words.push_back(text.substr(from, end - from));
    from = end + 1;
  }
  return words;
}

bool is_harmless(std::string_view text) {
  return text.size() < kShortestSecret ||
         (text.size() <= kShownLength &&
          text.find_first_not_of("0123456789.:/-") == std::string_view::npos);
}

std::string shown(std::string_view text) {
  return is_harmless(text) ? fmt::format("\"{}\"", text) : "the given value";
}

std::string shown(const Value& value) {
  if (const auto* flag = std::get_if<bool>(&value.data)) return *flag ? "true" : "false";
  const auto text = as_text(value);
  return text ? shown(*text) : std::string(kind_name(value));
}

}  // namespace pgmahout::settings
