#pragma once

#include <string>
#include <string_view>

#include "controller/model/found_server.hpp"
#include "ports/shell.hpp"

namespace pgmahout::observe {

/// A read-only command that describes a machine's PostgreSQL over plain SSH. `instance` selects one
/// of several servers, as 15/main or main; empty: the only one that runs.
[[nodiscard]] ports::Command server_question(const std::string& instance);

/// Parses the command's output. Accepts any input and ignores unknown lines.
[[nodiscard]] model::FoundServer read_found_server(std::string_view output);

}  // namespace pgmahout::observe
