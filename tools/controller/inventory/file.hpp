#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "model/error.hpp"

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

/// Editors on Windows put it before UTF-8 text.
constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

/// Far above any real inventory; bounds the time and memory spent on a hostile one.
constexpr std::size_t kMaximumFileSize = std::size_t{32} * 1024 * 1024;

/// Deeper nesting is taken for a symbolic link loop.
constexpr int kMaximumDirectoryDepth = 16;

/// The bytes of a regular file of at most kMaximumFileSize. A FIFO, device or directory is refused
/// without waiting for it. Errors: invalid.
[[nodiscard]] model::Result<std::string> read_file(const std::filesystem::path& path);

/// Checks that the text is UTF-8 without the control characters that YAML forbids, and removes a
/// byte order mark. Errors: invalid, with line and column of the first bad byte.
[[nodiscard]] model::Result<std::string> checked_text(std::string text, const std::string& file);

}  // namespace pgmahout::inventory
