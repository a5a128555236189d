#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "settings/parameter_facts.hpp"

namespace pgmahout::settings {

/// Parses a value as PostgreSQL and Pgpool-II do, into the parameter's unit: "1.5GB" is 1536 for a
/// parameter in MB. Nullopt if they would reject the syntax. The range is not checked.
[[nodiscard]] std::optional<double> read_number(const ParameterFacts& facts,
                                                const std::string& value);

/// Formats an amount in the largest exact unit: 16 x 8kB is 128kB, 3600 s is 1h.
[[nodiscard]] std::string amount(double number, std::string_view unit);

/// Whether the unit is one of memory.
[[nodiscard]] bool is_size(std::string_view unit);

}  // namespace pgmahout::settings
