#pragma once

#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

// Helpers for untrusted JSON: from another program or version, or torn by a power loss.
namespace pgmahout::model {

/// Returns a discarded value, which has no type, if the text is invalid or nested deeper than any
/// document of ours. The depth is limited because copying and printing recurse.
[[nodiscard]] nlohmann::json parse_json(std::string_view text);

/// Serialises to one line. Invalid UTF-8, as found in server messages, is replaced: dump() would
/// throw, possibly in the middle of a failover.
[[nodiscard]] std::string to_line(const nlohmann::json& json);

/// The value if it has that type and fits into it. nlohmann would cast and truncate numbers.
template <typename Value>
[[nodiscard]] std::optional<Value> exactly(const nlohmann::json& json) {
  if constexpr (std::is_same_v<Value, bool>) {
    if (json.is_boolean()) return json.get<bool>();
  } else if constexpr (std::is_integral_v<Value>) {
    if (json.is_number_unsigned()) {
      const auto wide = json.get<std::uint64_t>();
      if (std::in_range<Value>(wide)) return static_cast<Value>(wide);
    } else if (json.is_number_integer()) {
      const auto wide = json.get<std::int64_t>();
      if (std::in_range<Value>(wide)) return static_cast<Value>(wide);
    }
  } else {
    static_assert(std::is_same_v<Value, std::string>);
    if (json.is_string()) return json.get<std::string>();
  }
  return std::nullopt;
}

/// That field of an object, or `otherwise` if it is missing or does not fit the type. Never throws.
template <typename Value>
[[nodiscard]] Value field(const nlohmann::json& object, const char* name, Value otherwise) {
  const auto found = object.find(name);
  if (found == object.end()) return otherwise;
  return exactly<Value>(*found).value_or(std::move(otherwise));
}

/// The strings of that array of an object. Never throws.
[[nodiscard]] std::vector<std::string> texts_in(const nlohmann::json& object, const char* name);

/// An integer field, for documents that are rejected at the first error. Throws std::out_of_range
/// if it does not fit, and nlohmann's exception if it is missing.
template <typename Number>
[[nodiscard]] Number number(const nlohmann::json& object, const char* name) {
  const auto value = exactly<Number>(object.at(name));
  if (!value) throw std::out_of_range(std::string(name) + " is out of range");
  return *value;
}

/// An enumerator stored as its number. Throws like number(), also for a value above `last`.
template <typename Enumeration>
[[nodiscard]] Enumeration enumerator(const nlohmann::json& object, const char* name,
                                     Enumeration last) {
  const auto value = number<std::uint8_t>(object, name);
  if (value <= static_cast<std::uint8_t>(last)) return static_cast<Enumeration>(value);
  throw std::out_of_range(std::string(name) + " is out of range");
}

}  // namespace pgmahout::model
