#pragma once

#include <cstdint>
#include <limits>
#include <span>
#include <string_view>

namespace pgmahout::settings {

/// What kind of value a parameter takes.
enum class Takes : std::uint8_t { flag, integer, real, word };

/// The values that a server accepts for a parameter. Text parameters have no facts: only the server
/// can check them.
struct ParameterFacts {
  Takes takes = Takes::flag;
  std::string_view unit;  ///< of a bare number, such as 8kB or min; empty: no unit
  double least = 0;       ///< in that unit
  double most = 0;
  std::string_view words;  ///< separated by "|"
  std::string_view also;   ///< words that the server accepts but does not list
};

/// The facts of parameters that share them, in the versions [since, before).
struct FactRow {
  ParameterFacts facts;
  std::string_view names;  ///< lower case, separated by spaces
  int since = 0;
  int before = std::numeric_limits<int>::max();
};

inline constexpr double kMostInteger = 2147483647;

// Shorthands for the tables.
constexpr ParameterFacts flag() { return {}; }
constexpr ParameterFacts whole(std::string_view unit, double least, double most) {
  return {.takes = Takes::integer, .unit = unit, .least = least, .most = most};
}
constexpr ParameterFacts real(std::string_view unit, double least, double most) {
  return {.takes = Takes::real, .unit = unit, .least = least, .most = most};
}
constexpr ParameterFacts word(std::string_view words, std::string_view also = "") {
  return {.takes = Takes::word, .words = words, .also = also};
}

/// The facts of a parameter (case-insensitive) in that major version of PostgreSQL. Null for a text
/// parameter or an unknown one.
[[nodiscard]] const ParameterFacts* postgresql_facts(std::string_view name, int major);

/// The same for Pgpool-II, whose versions differ only in units. A node id may follow the name.
[[nodiscard]] const ParameterFacts* pgpool_facts(std::string_view name);

/// The facts of that parameter (case-insensitive) in that version; null if there are none.
[[nodiscard]] const ParameterFacts* find_facts(std::span<const FactRow> rows, std::string_view name,
                                               int version);

}  // namespace pgmahout::settings
