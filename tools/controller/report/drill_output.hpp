#pragma once

#include <string>

#include "controller/report/text_style.hpp"
#include "model/drill_record.hpp"

namespace pgmahout::report {

/// The drill as text: each round with its steps, then minimum, median and maximum over all rounds.
[[nodiscard]] std::string drill_text(const model::DrillReport& report, const TextStyle& style);

/// The drill as JSON; docs/schemas/drill.json is its schema.
[[nodiscard]] std::string drill_json(const model::DrillReport& report);

/// The drill as a self-contained HTML page, with a chart of each round.
[[nodiscard]] std::string drill_html(const model::DrillReport& report);

/// Two drills side by side, the earlier one first.
[[nodiscard]] std::string drill_comparison(const model::DrillFigures& before,
                                           const model::DrillFigures& after,
                                           const TextStyle& style);

/// The same as JSON; docs/schemas/comparison.json is its schema.
[[nodiscard]] std::string drill_comparison_json(const model::DrillFigures& before,
                                                const model::DrillFigures& after);

}  // namespace pgmahout::report
