#pragma once

#include <cstddef>
#include <filesystem>
#include <string>
#include <string_view>

#include "model/error.hpp"

namespace pgmahout::inventory {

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
