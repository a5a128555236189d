#pragma once

#include <string>

#include "controller/model/diagnosis.hpp"
#include "controller/report/text_style.hpp"

namespace pgmahout::report {

/// Each diagnosis with its evidence, effect, consequences and next step; then what could not be
/// checked.
[[nodiscard]] std::string diagnosis_text(const model::Diagnoses& diagnoses, const TextStyle& style);

/// The same as JSON, see docs/schemas/diagnose.json. Ends with a newline.
[[nodiscard]] std::string diagnosis_json(const model::Diagnoses& diagnoses);

}  // namespace pgmahout::report
