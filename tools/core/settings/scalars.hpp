#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "settings/value.hpp"

namespace pgmahout::settings {

/// The value as an integer. Accepts digits as text, because variables often pass through text.
[[nodiscard]] std::optional<std::int64_t> as_integer(const Value& value);

/// The value as a finite number. Accepts a number as text.
[[nodiscard]] std::optional<double> as_number(const Value& value);

/// The value as a boolean. Accepts YAML 1.1's boolean words in quotes too.
[[nodiscard]] std::optional<bool> as_boolean(const Value& value);

/// The value as text. Accepts numbers (4.3, 15), but not booleans, whose spelling ("on") is lost.
[[nodiscard]] std::optional<std::string> as_text(const Value& value);

/// "a, b" as its parts.
[[nodiscard]] std::vector<std::string> words_between_commas(const std::string& text);

/// Whether a message may safely show the text: numbers, addresses, and words too short to be a
/// password.
[[nodiscard]] bool is_harmless(std::string_view text);

/// The value for use in a message: quoted if it is harmless, its kind ("a list") if it is not a
/// scalar, else "the given value". A secret can end up in any line by mistake.
[[nodiscard]] std::string shown(const Value& value);
[[nodiscard]] std::string shown(std::string_view text);

}  // namespace pgmahout::settings
