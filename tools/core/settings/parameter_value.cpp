#include "settings/parameter_value.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <vector>

#include "model/lower_case.hpp"
#include "settings/nearest.hpp"
#include "settings/parameter_number.hpp"
#include "settings/scalars.hpp"

namespace pgmahout::settings {

namespace {

// Common misspellings of a unit. "m" means MB or minutes, depending on the parameter.
struct Alias {
  std::string_view unit;
  std::string_view written;  // lower case, each surrounded by spaces
};

constexpr std::array<Alias, 5> kSizeAliases{{{"B", " b byte bytes "},
                                             {"kB", " k kb kib "},
                                             {"MB", " m mb mib "},
                                             {"GB", " g gb gib "},
                                             {"TB", " t tb tib "}}};
constexpr std::array<Alias, 6> kTimeAliases{{{"us", " us usec microseconds "},
                                             {"ms", " ms msec millisecond milliseconds "},
                                             {"s", " s sec secs second seconds "},
                                             {"min", " m min mins minute minutes "},
                                             {"h", " h hr hrs hour hours "},
                                             {"d", " d day days "}}};

std::string quoted(const std::string& value) { return shown(Value{.data = value}); }

std::vector<std::string_view> split(std::string_view words) {
  std::vector<std::string_view> parts;
  while (true) {
    const auto end = words.find('|');
    parts.push_back(words.substr(0, end));
    if (end == std::string_view::npos) return parts;
    words.remove_prefix(end + 1);
  }
}

bool among(std::string_view words, const std::string& value) {
  return std::ranges::any_of(
      split(words), [&](std::string_view word) { return model::lower_case(word) == value; });
}

bool begins(std::string_view word, const std::string& value) {
  return !value.empty() && word.starts_with(value);
}

bool is_flag(const std::string& value) {
  return begins("true", value) || begins("false", value) || begins("yes", value) ||
         begins("no", value) || value == "on" || value == "of" || value == "off" || value == "1" ||
         value == "0";
}

std::string_view unit_meant(std::string_view unit, const std::string& written) {
  const std::string word = " " + model::lower_case(written) + " ";
  const auto look = [&word](const auto& aliases) -> std::string_view {
    for (const Alias& alias : aliases)
      if (alias.written.find(word) != std::string_view::npos) return alias.unit;
    return "";
  };
  return is_size(unit) ? look(kSizeAliases) : look(kTimeAliases);
}

// Replaces a decimal comma by a point, unless it may be a thousands separator (1,000).
std::string with_point(std::string text) {
  const auto comma = text.find(',');
  if (comma == std::string::npos) return text;
  const auto behind = std::min(text.find_first_not_of("0123456789", comma + 1), text.size());
  if (behind - comma != 4) text[comma] = '.';
  return text;
}

bool fits(const ParameterFacts& facts, const std::string& value) {
  const auto number = read_number(facts, value);
  return number && *number >= facts.least && *number <= facts.most;
}

// The value in the server's spelling; empty if the intent is unclear.
std::string meant(const ParameterFacts& facts, const std::string& value) {
  std::string text = with_point(value);
  const auto unit = text.find_last_of("0123456789.") + 1;
  if (!facts.unit.empty() && unit < text.size()) {
    const auto letter = text.find_first_not_of(' ', unit);
    const auto known = unit_meant(facts.unit, text.substr(std::min(letter, text.size())));
    if (known.empty()) return "";
    text = text.substr(0, unit).append(known);
  }
  return text != value && fits(facts, text) ? text : "";
}

std::string_view kind_of(const ParameterFacts& facts) {
  if (facts.unit.empty()) return "number";
  return is_size(facts.unit) ? "size" : "time";
}

std::string units_of(const ParameterFacts& facts) {
  if (facts.unit.empty()) return "write a plain number, without a unit";
  return fmt::format("its units are {}, in this spelling; a bare number is in units of {}",
                     is_size(facts.unit) ? "B, kB, MB, GB and TB" : "us, ms, s, min, h and d",
                     facts.unit);
}

WrongValue unreadable(const ParameterFacts& facts, std::string_view server,
                      const std::string& value) {
  const std::string right = meant(facts, value);
  std::string what = fmt::format("{} is not a {}", quoted(value), kind_of(facts));
  if (!right.empty()) what += fmt::format("; {} writes it {}", server, right);
  return {std::move(what), units_of(facts)};
}

WrongValue beyond(const ParameterFacts& facts, std::string_view server, const std::string& value,
                  bool small) {
  const std::string limit = amount(small ? facts.least : facts.most, facts.unit);
  const std::string range = small ? limit + " or more" : limit + " at most";
  return {fmt::format("{} is too {}; {} takes {}", quoted(value), small ? "small" : "large", server,
                      range),
          facts.unit.empty() ? "write " + range : units_of(facts)};
}

std::optional<WrongValue> wrong_number(const ParameterFacts& facts, std::string_view server,
                                       const std::string& value) {
  const auto number = read_number(facts, value);
  if (!number) return unreadable(facts, server, value);
  if (*number < facts.least) return beyond(facts, server, value, true);
  if (*number > facts.most) return beyond(facts, server, value, false);
  return std::nullopt;
}

std::optional<WrongValue> wrong_word(const ParameterFacts& facts, std::string_view server,
                                     const std::string& value) {
  const std::string plain = model::lower_case(value);
  if (among(facts.words, plain) || (!facts.also.empty() && among(facts.also, plain)))
    return std::nullopt;
  auto words = split(facts.words);
  std::erase(words, "");
  const std::string near = nearest(plain, words);
  return WrongValue{
      fmt::format("{} is not valid; {} takes {}", quoted(value), server, fmt::join(words, ", ")),
      near.empty() ? "choose one of them" : fmt::format("did you mean {}?", near)};
}

}  // namespace

std::optional<WrongValue> wrong_value(const ParameterFacts& facts, std::string_view server,
                                      const std::string& value) {
  if (facts.takes == Takes::word) return wrong_word(facts, server, value);
  if (facts.takes != Takes::flag) return wrong_number(facts, server, value);
  if (is_flag(model::lower_case(value))) return std::nullopt;
  return WrongValue{fmt::format("{} is neither on nor off", quoted(value)), "write on or off"};
}

}  // namespace pgmahout::settings
