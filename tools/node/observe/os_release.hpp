#pragma once

#include <sstream>
#include <string>

namespace pgmahout::observe {

/// NAME=value or NAME="value" in the text of /etc/os-release.
[[nodiscard]] inline std::string os_release(const std::string& text, const std::string& name) {
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with(name + "=")) continue;
    std::string value = line.substr(name.size() + 1);
    std::erase(value, '"');
    return value;
  }
  return {};
}

}  // namespace pgmahout::observe
