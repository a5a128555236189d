#pragma once

#include <string>

namespace pgmahout::cli {

/// All diagnoses as a Markdown table.
[[nodiscard]] std::string diagnoses_markdown();

}  // namespace pgmahout::cli
