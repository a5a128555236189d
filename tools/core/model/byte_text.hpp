#pragma once

#include <optional>
#include <string>
#include <string_view>

// Bytes as printable text, and back.
namespace pgmahout::model {

/// Two lower-case digits for each byte.
[[nodiscard]] std::string to_hex(std::string_view bytes);

/// One line, with padding.
[[nodiscard]] std::string to_base64(std::string_view bytes);

/// Nullopt if the text is not one line of base64 with padding.
[[nodiscard]] std::optional<std::string> from_base64(std::string_view text);

}  // namespace pgmahout::model
