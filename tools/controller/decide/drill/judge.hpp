#pragma once

#include <map>
#include <string>
#include <vector>

#include "model/drill_record.hpp"

namespace pgmahout::decide {

/// The ledger rows of each node that answered, by node name.
using Audit = std::map<std::string, model::LedgerRows>;

/// The steps of a round in their expected order. A step that was not observed has no time.
[[nodiscard]] std::vector<model::DrillStep> steps_of(const model::DrillRecord& record);

/// Evaluates a whole round. Adds a remark for each node that was not audited.
[[nodiscard]] model::DrillRound judge_round(const model::DrillRecord& record, const Audit& audit);

/// Minimum, median and maximum over the rounds: first of the write gap, then of each observed step.
[[nodiscard]] std::vector<model::DrillStatistic> statistics_of(
    const std::vector<model::DrillRound>& rounds);

/// The figures by which two reports are compared.
[[nodiscard]] model::DrillFigures figures_of(const model::DrillReport& report);

}  // namespace pgmahout::decide
