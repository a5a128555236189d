#pragma once

#include <string>
#include <string_view>

// Any text in a form that fits into a URL, a command line or a name.
namespace pgmahout::model {

/// Leaves only letters, digits and "-._~" as they are.
[[nodiscard]] std::string percent_encoded(std::string_view text);

/// In single quotes, unless a shell takes it as it is. For lines that people copy.
[[nodiscard]] std::string shell_word(std::string_view text);

/// Eight hexadecimal digits of FNV-1a. They keep names apart, and protect nothing.
[[nodiscard]] std::string short_hash(std::string_view text);

}  // namespace pgmahout::model
