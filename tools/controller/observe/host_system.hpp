#pragma once

#include <string>

#include "ports/shell.hpp"

namespace pgmahout::observe {

/// The id of the system (controller/model/platforms.hpp) whose sshd greets with this line; empty if
/// the line does not tell. Anybody can send any greeting, so it serves only to suggest packages.
[[nodiscard]] std::string system_in_greeting(const std::string& greeting);

/// Asks a host for its system, and needs no rights for that.
[[nodiscard]] ports::Command system_question();

/// The id in the answer to system_question(); empty if there is none.
[[nodiscard]] std::string read_system(const std::string& answer);

}  // namespace pgmahout::observe
