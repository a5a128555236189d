#pragma once

#include <string>
#include <vector>

#include "render/subject.hpp"

namespace pgmahout::render {

/// The exact command lines that the OS user postgres may run as root on that node. `device` is the
/// network device of the virtual IP.
[[nodiscard]] std::vector<std::vector<std::string>> root_commands(const Subject& subject,
                                                                  const std::string& device);

}  // namespace pgmahout::render
