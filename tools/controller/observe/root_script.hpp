#pragma once

#include <string>
#include <vector>

#include "ports/shell.hpp"

namespace pgmahout::observe {

/// Wraps a POSIX shell script for a machine that may not have pgmahout installed. It runs as root
/// if possible. It is read from standard input, so nothing is left on the machine and sudo logs
/// only the arguments. The output starts with "user=" and "privilege=" (root, sudo or refused).
[[nodiscard]] ports::Command root_script(std::string script, std::vector<std::string> arguments);

}  // namespace pgmahout::observe
