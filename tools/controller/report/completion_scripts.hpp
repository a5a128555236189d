#pragma once

#include <string>

#include "controller/model/command_line.hpp"

namespace pgmahout::report {

// Shell completion scripts. They get node names from `PROGRAM completion nodes`, passing the
// inventory that is on the command line.

/// For bash 4.4 or newer.
[[nodiscard]] std::string bash_completion(const model::CommandLine& line);

/// For zsh, as an autoloaded function.
[[nodiscard]] std::string zsh_completion(const model::CommandLine& line);

/// For fish.
[[nodiscard]] std::string fish_completion(const model::CommandLine& line);

}  // namespace pgmahout::report
