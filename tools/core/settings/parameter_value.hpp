#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "settings/parameter_facts.hpp"

namespace pgmahout::settings {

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
