#pragma once

#include <string>
#include <vector>

namespace pgmahout::observe {

/// The fields of a line of .pgpass or .pcppass, unescaped. The last one is the password.
[[nodiscard]] inline std::vector<std::string> passfile_fields(const std::string& line) {
  std::vector<std::string> fields(1);
  for (std::size_t at = 0; at < line.size(); ++at) {
    if (line[at] == ':') {
      fields.emplace_back();
      continue;
    }
    if (line[at] == '\\' && at + 1 < line.size()) ++at;
    fields.back() += line[at];
  }
  return fields;
}

}  // namespace pgmahout::observe
