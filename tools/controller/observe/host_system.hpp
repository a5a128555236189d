#pragma once

#include <string>

#include "ports/shell.hpp"

namespace pgmahout::observe {

/// The id of the system (model/platforms.hpp) whose sshd greets with this line; empty if
/// the line does not tell. Anybody can send any greeting, so it serves only to suggest packages.
[[nodiscard]] std::string system_in_greeting(const std::string& greeting);

/// Asks a host for its description, and needs no rights for that. See
/// inventory/host_descriptions.hpp.
[[nodiscard]] ports::Command host_question();

}  // namespace pgmahout::observe
