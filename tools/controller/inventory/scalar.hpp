#pragma once

#include <cstdint>
#include <expected>
#include <string>
#include <string_view>
#include <variant>

namespace pgmahout::inventory {

/// What a scalar means; a date or time is text in ISO 8601.
using Scalar = std::variant<std::monostate, bool, std::int64_t, double, std::string>;

/// Resolves an unquoted scalar by YAML 1.1: yes/no/on/off, octal, hexadecimal, binary and base-60
/// numbers, underscores in numbers, dates. Ansible reads YAML 1.1, but yaml-cpp reads 1.2. Integers
/// beyond 64 bits become doubles. Returns an error for a malformed number or date.
[[nodiscard]] std::expected<Scalar, std::string> resolve_plain(const std::string& text);

/// The same for an explicit tag "!!int", "!!float", "!!bool", "!!null" or "!!str", given without
/// its prefix; an error when the text does not have that form.
[[nodiscard]] std::expected<Scalar, std::string> resolve_tagged(std::string_view tag,
                                                                const std::string& text);

/// Whether a plain scalar has the form of a YAML 1.1 date or time.
[[nodiscard]] bool looks_like_timestamp(const std::string& text);

/// Its ISO 8601 text, as Python prints it; an error when there is no such day or time.
[[nodiscard]] std::expected<Scalar, std::string> to_iso_8601(const std::string& text);

}  // namespace pgmahout::inventory
