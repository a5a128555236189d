#pragma once

#include <string>
#include <vector>

#include "inventory/ask.hpp"
#include "ports/shell.hpp"

namespace pgmahout::cli {

/// Runs `ansible` to resolve the settings of the hosts in the group postgres. It connects to no
/// host. The result is read from a pipe and never logged.
[[nodiscard]] model::Result<std::vector<std::string>> ask_ansible(
    ports::Shell& shell, const inventory::AnsibleQuestion& question,
    const ports::Deadline& deadline);

}  // namespace pgmahout::cli
