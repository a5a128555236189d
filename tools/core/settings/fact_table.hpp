#pragma once

#include <span>
#include <string_view>

#include "settings/parameter_facts.hpp"

namespace pgmahout::settings {

/// The facts of that parameter (case-insensitive) in that version; null if there are none.
[[nodiscard]] const ParameterFacts* find_facts(std::span<const FactRow> rows, std::string_view name,
                                               int version);

}  // namespace pgmahout::settings
