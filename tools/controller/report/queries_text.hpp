#pragma once

#include <nlohmann/json.hpp>
#include <string>

namespace pgmahout::report {

/// The answer of the operation "queries" as three tables. Each statement is cut to one line.
[[nodiscard]] std::string queries_text(const nlohmann::json& queries, int width);

}  // namespace pgmahout::report
