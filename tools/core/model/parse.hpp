#pragma once

#include <charconv>
#include <concepts>
#include <optional>
#include <string_view>

namespace pgmahout::model {

namespace detail {

template <typename Number>
[[nodiscard]] std::from_chars_result read_front(std::string_view text, Number& number, int base) {
  const char* end = text.data() + text.size();
  if constexpr (std::integral<Number>)
    return std::from_chars(text.data(), end, number, base);
  else
    return std::from_chars(text.data(), end, number);
}

}  // namespace detail

/// The number that is the whole text. Nullopt for blanks, a plus sign, a rest, or a number that
/// does not fit the type. `base` applies to integers.
template <typename Number>
[[nodiscard]] std::optional<Number> parse_number(std::string_view text, int base = 10) {
  Number number{};
  const auto [rest, failure] = detail::read_front(text, number, base);
  if (failure != std::errc{} || rest != text.data() + text.size()) return std::nullopt;
  return number;
}

/// The same for the number with which the text begins. The rest is ignored.
template <typename Number>
[[nodiscard]] std::optional<Number> leading_number(std::string_view text, int base = 10) {
  Number number{};
  if (detail::read_front(text, number, base).ec != std::errc{}) return std::nullopt;
  return number;
}

/// A switch as PostgreSQL and Pgpool-II read it (parse_bool): in any case, and abbreviated as long
/// as it stays unambiguous.
[[nodiscard]] std::optional<bool> parse_flag(std::string_view text);

/// The text without white space at either end.
[[nodiscard]] std::string_view trimmed(std::string_view text);

}  // namespace pgmahout::model
