#pragma once

#include <filesystem>

#include "model/error.hpp"
#include "model/secret.hpp"

namespace pgmahout::act {

/// Reads a file that only its owner may access. Errors: others have access (refused), it cannot be
/// read (invalid).
[[nodiscard]] model::Result<model::Secret> read_private_file(const std::filesystem::path& file);

/// The first line of such a file. Same errors; an empty first line is invalid too.
[[nodiscard]] model::Result<model::Secret> read_password_file(const std::filesystem::path& file);

}  // namespace pgmahout::act
