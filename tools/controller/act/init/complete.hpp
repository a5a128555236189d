#pragma once

#include <expected>

#include "controller/inventory/init/questions.hpp"
#include "controller/ports/terminal.hpp"
#include "model/error.hpp"

namespace pgmahout::act {

/// Fills in the missing options. On a terminal it prompts until each answer is valid; otherwise it
/// takes the defaults. Errors: invalid (a given option), usage (an option is missing and there is
/// no terminal), interrupted.
[[nodiscard]] std::expected<inventory::InitInput, model::Errors> complete(
    inventory::InitInput input, ports::Terminal& terminal);

}  // namespace pgmahout::act
