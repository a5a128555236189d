#pragma once

#include <string>
#include <vector>

#include "model/error.hpp"

namespace pgmahout::ports::local {

/// A path with that content, which only this user can read. It is on no disk, outlives exec, and
/// vanishes with the process.
[[nodiscard]] model::Result<std::string> file_in_memory(const std::string& content);

/// Replaces this process with psql. Returns only if that fails.
[[nodiscard]] model::Error become_psql(std::vector<std::string> arguments);

}  // namespace pgmahout::ports::local
