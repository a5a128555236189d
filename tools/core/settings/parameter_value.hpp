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

/// Why a server would reject a value, and what it accepts.
struct WrongValue {
  std::string what;  ///< "4G" is not a size; PostgreSQL writes it 4GB
  std::string hint;
};

/// Checks a value against the parameter's facts; nullopt if the server accepts it.
[[nodiscard]] std::optional<WrongValue> wrong_value(const ParameterFacts& facts,
                                                    std::string_view server,
                                                    const std::string& value);

}  // namespace pgmahout::settings
