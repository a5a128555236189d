#pragma once

#include <string>
#include <string_view>

namespace pgmahout::model {

/// The placeholder for a value that may contain a secret.
inline constexpr std::string_view kNotShown = "(not shown)";

/// Regular expressions for the part of a line before a value that may contain a secret:
/// user-defined free text such as commands, connection strings and the settings of extensions. The
/// first is for parameters of PostgreSQL and Pgpool-II, the second for options of HBA rules. They
/// are matched case-insensitively and must work in both C++ and Python.
inline constexpr std::string_view kPrivateParameter =
    R"(^\s*(\w*(_command|_cmd|conninfo|authkey|password)\d*\s*=\s*)"
    R"(|\w+(\.\w+)*\.\w*(key|secret|pass|token|salt)\w*\s*=\s*)"
    // Settings of extensions, unless the value is a number or a short word.
    R"(|\w+(\.\w+)+\s*=\s*(?!\s*'?([a-z_]{1,10}|-?[0-9.]+[a-z]{0,3})'?\s*$)))";
inline constexpr std::string_view kPrivateOption = R"(\w*(passw|secret|token|key)\w*=)";

/// The pattern that applies to that configuration file; empty: it has nothing to mask.
[[nodiscard]] std::string_view private_in(std::string_view path);

/// Two versions of a configuration file with such values masked. The masks differ where the values
/// differ, so that a diff still shows the changed line.
struct ShownTexts {
  std::string before;
  std::string after;
};
[[nodiscard]] ShownTexts shown_texts(std::string_view path, const std::string& before,
                                     const std::string& after);

/// The value of a parameter as it may be printed.
[[nodiscard]] std::string shown_value(const std::string& parameter, const std::string& value);

/// Whether that parameter's value has the shape of a secret.
[[nodiscard]] bool is_secret_parameter(const std::string& name, const std::string& value);

/// The options of an access rule as they may be printed.
[[nodiscard]] std::string shown_options(const std::string& options);

}  // namespace pgmahout::model
