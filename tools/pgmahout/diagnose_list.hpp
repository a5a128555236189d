#pragma once

#include <string>

namespace pgmahout::cli {

/// The diagnosis rules as the Markdown table in docs/diagnose.md.
[[nodiscard]] std::string diagnoses_markdown();

}  // namespace pgmahout::cli
