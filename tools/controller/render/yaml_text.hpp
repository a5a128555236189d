#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

namespace pgmahout::render {

/// The objects as the documents of one YAML file. Every string is quoted and escaped, so no reader
/// takes it for a number, a switch or a line break.
[[nodiscard]] std::string yaml_text(const std::vector<nlohmann::ordered_json>& documents);

}  // namespace pgmahout::render
