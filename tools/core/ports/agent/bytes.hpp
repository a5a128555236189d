#pragma once

#include <string>
#include <string_view>

namespace pgmahout::agent {

/// Encodes bytes as text for JSON. Each byte becomes the code point of its value, so ASCII is
/// unchanged.
[[nodiscard]] std::string bytes_to_text(std::string_view bytes);

/// The inverse of bytes_to_text(). Code points above 255 are dropped.
[[nodiscard]] std::string text_to_bytes(std::string_view text);

}  // namespace pgmahout::agent
