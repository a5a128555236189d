#pragma once

#include <string>

#include "model/error.hpp"

namespace pgmahout::ports::local {

/// Permanently switches a root process to that OS user, with its groups and home. Does nothing if
/// the process runs as that user already, and refuses for any other user.
[[nodiscard]] model::Result<void> become(const std::string& user);

}  // namespace pgmahout::ports::local
