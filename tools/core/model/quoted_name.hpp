#pragma once

#include <string>

namespace pgmahout::model {

/// A name as SQL and synchronous_standby_names quote it: in double quotes, which double within it.
[[nodiscard]] inline std::string quoted_name(const std::string& name) {
  std::string quoted = "\"";
  for (const char letter : name) quoted.append(letter == '"' ? 2 : 1, letter);
  return quoted + "\"";
}

}  // namespace pgmahout::model
