#pragma once

#include <expected>
#include <functional>

#include "controller/inventory/init/questions.hpp"
#include "controller/ports/terminal.hpp"
#include "model/error.hpp"

namespace pgmahout::act {

/// Finds out the system of the nodes that the input names; empty: not known.
using FindSystem = std::function<std::string(const inventory::InitInput&)>;

/// Fills in the missing options. On a terminal it prompts until each answer is valid; otherwise it
/// takes the defaults. Errors: invalid (a given option), usage (an option is missing and there is
/// no terminal), interrupted.
[[nodiscard]] std::expected<inventory::InitInput, model::Errors> complete(
    inventory::InitInput input, ports::Terminal& terminal, const FindSystem& find_system = {});

}  // namespace pgmahout::act
