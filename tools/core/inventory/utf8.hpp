#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace pgmahout::inventory {

/// One decoded character and its length in bytes; length 0: invalid UTF-8.
struct Decoded {
  std::uint32_t character = 0;
  int length = 0;
};

/// The first character of a non-empty text. Overlong forms and surrogates are invalid.
[[nodiscard]] Decoded decode(std::string_view text);

/// The first character of a text that YAML forbids.
struct Forbidden {
  std::string what;
  int line = 0;    ///< from 1
  int column = 0;  ///< in characters, from 1
};

/// Invalid UTF-8, NUL or another control character; nullopt when there is none.
[[nodiscard]] std::optional<Forbidden> find_forbidden(std::string_view text);

}  // namespace pgmahout::inventory
