#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace pgmahout::observe {

/// Splits a command line as Ansible does (Python's shlex). Empty optional if a quote is not closed
/// or the text ends in a backslash.
[[nodiscard]] std::optional<std::vector<std::string>> split_words(std::string_view text);

/// The configuration file that these ssh arguments name with -F, or empty. The ssh to a jump host
/// reads the same file.
[[nodiscard]] std::string configuration_in(const std::vector<std::string>& words);

}  // namespace pgmahout::observe
