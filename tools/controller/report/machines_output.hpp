#pragma once

#include <string>
#include <vector>

#include "controller/model/machine_plan.hpp"

namespace pgmahout::report {

[[nodiscard]] std::string machine_plan_text(const model::MachinePlan& plan);

/// The steps of a dry run or that all are done, and the notes; empty after an error.
[[nodiscard]] std::string machines_text(const model::MachinesOutcome& outcome, bool dry_run);

/// As docs/schemas/machines.json says.
[[nodiscard]] std::string machines_json(const std::string& cluster,
                                        const model::MachinesOutcome& outcome, bool dry_run);

}  // namespace pgmahout::report
