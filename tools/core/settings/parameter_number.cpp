#include "settings/parameter_number.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cmath>
#include <cstdlib>
#include <span>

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
constexpr std::string_view kBlanks = " \t\n\v\f\r";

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

std::string_view trimmed(std::string_view text) {
  const auto first = text.find_first_not_of(kBlanks);
  if (first == std::string_view::npos) return {};
  return text.substr(first, text.find_last_not_of(kBlanks) - first + 1);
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

}  // namespace

bool is_size(std::string_view unit) { return unit.ends_with('B'); }

std::optional<double> read_number(const ParameterFacts& facts, const std::string& value) {
  const bool integer = facts.takes == Takes::integer;
  char* end = nullptr;
  std::optional<double> number = front(value, integer, &end);
  if (end == value.c_str() || errno == ERANGE || std::isnan(*number)) return std::nullopt;
  if (const auto unit = trimmed(end); !unit.empty()) number = convert(*number, unit, facts.unit);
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

}  // namespace pgmahout::settings
