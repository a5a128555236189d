#include "settings/parameter_value.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cmath>
#include <cstdlib>
#include <span>
#include <vector>

#include "model/lower_case.hpp"
#include "model/parse.hpp"
#include "settings/nearest.hpp"
#include "settings/scalars.hpp"

namespace pgmahout::settings {

namespace {

struct Unit {
  std::string_view name;
  double size;  // in bytes or microseconds
};

constexpr std::array<Unit, 5> kSizes{
    {{"TB", 0x1p40}, {"GB", 0x1p30}, {"MB", 0x1p20}, {"kB", 0x1p10}, {"B", 1}}};
constexpr std::array<Unit, 6> kTimes{
    {{"d", 86400e6}, {"h", 3600e6}, {"min", 60e6}, {"s", 1e6}, {"ms", 1e3}, {"us", 1}}};
constexpr double kBlock = 8192;

std::span<const Unit> units_beside(std::string_view unit) {
  if (is_size(unit)) return kSizes;
  return kTimes;
}

double size_of(std::string_view unit) {
  if (unit == "8kB") return kBlock;
  return std::ranges::find(units_beside(unit), unit, &Unit::name)->size;
}

// Parses the leading number and sets `end`. An integer may be octal or hexadecimal. If it has a
// fraction or an exponent, or overflows, it is parsed again as a real number.
double front(const std::string& text, bool integer, char** end) {
  errno = 0;
  if (integer) {
    const long number = std::strtol(text.c_str(), end, 0);
    const bool goes_on = **end == '.' || **end == 'e' || **end == 'E' || errno == ERANGE;
    if (!goes_on) return static_cast<double>(number);
    errno = 0;
  }
  return std::strtod(text.c_str(), end);
}

// Rounds a fraction to the next smaller unit, if there is one: 30.1GB to whole MB.
std::optional<double> convert(double number, std::string_view from, std::string_view to) {
  if (to.empty()) return std::nullopt;
  const auto units = units_beside(to);
  const auto unit = std::ranges::find(units, from, &Unit::name);
  if (unit == units.end()) return std::nullopt;
  const double converted = number * (unit->size / size_of(to));
  const auto smaller = std::next(unit);
  if (smaller == units.end()) return converted;
  const double step = smaller->size / size_of(to);
  return std::rint(converted / step) * step;
}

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

std::string_view unit_meant(std::string_view unit, const std::string& written) {
  const std::string word = " " + model::lower_case(written) + " ";
  const auto find_alias = [&word](const auto& aliases) -> std::string_view {
    for (const Alias& alias : aliases)
      if (alias.written.find(word) != std::string_view::npos) return alias.unit;
    return "";
  };
  return is_size(unit) ? find_alias(kSizeAliases) : find_alias(kTimeAliases);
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

bool is_size(std::string_view unit) { return unit.ends_with('B'); }

std::optional<double> read_number(const ParameterFacts& facts, const std::string& value) {
  const bool integer = facts.takes == Takes::integer;
  char* end = nullptr;
  std::optional<double> number = front(value, integer, &end);
  if (end == value.c_str() || errno == ERANGE || std::isnan(*number)) return std::nullopt;
  if (const auto unit = model::trimmed(end); !unit.empty())
    number = convert(*number, unit, facts.unit);
  if (number && integer) number = std::rint(*number);
  return number;
}

std::string amount(double number, std::string_view unit) {
  if (unit.empty() || number <= 0) return fmt::format("{}", number);
  const double whole = number * size_of(unit);
  const auto units = units_beside(unit);
  const auto fits = [whole](const Unit& one) { return std::fmod(whole, one.size) == 0; };
  const auto greatest = std::ranges::find_if(units, fits);
  if (greatest == units.end()) return fmt::format("{}{}", number, unit);
  return fmt::format("{}{}", whole / greatest->size, greatest->name);
}

std::optional<WrongValue> wrong_value(const ParameterFacts& facts, std::string_view server,
                                      const std::string& value) {
  if (facts.takes == Takes::word) return wrong_word(facts, server, value);
  if (facts.takes != Takes::flag) return wrong_number(facts, server, value);
  if (model::parse_flag(value).has_value()) return std::nullopt;
  return WrongValue{fmt::format("{} is neither on nor off", quoted(value)), "write on or off"};
}

}  // namespace pgmahout::settings
