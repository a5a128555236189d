#pragma once

#include <CLI/CLI.hpp>

#include "controller/model/command_line.hpp"

namespace pgmahout::cli {

/// The names, options and help texts of all commands that are not hidden.
[[nodiscard]] model::CommandLine command_line(const CLI::App& app);

}  // namespace pgmahout::cli
