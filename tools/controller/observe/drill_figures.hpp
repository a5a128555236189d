#pragma once

#include <string>

#include "model/drill_record.hpp"

namespace pgmahout::observe {

/// Reads the figures to compare from a file written by `pgmahout drill --json`. Errors: invalid, if
/// the file is not such a report.
[[nodiscard]] model::Result<model::DrillFigures> read_figures(const std::string& file);

/// The same from the report's text; `file` is used only in messages.
[[nodiscard]] model::Result<model::DrillFigures> figures_in(const std::string& text,
                                                            const std::string& file);

}  // namespace pgmahout::observe
