#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>

#include "controller/report/text_style.hpp"
#include "model/verification.hpp"

namespace pgmahout::report {

/// The checks that are not ok, each with its evidence and remedy, then a line of counts. `verbose`
/// lists the ok checks too.
[[nodiscard]] std::string verification_text(const model::Verification& verification,
                                            const TextStyle& style, bool verbose = false);

/// The same as a JSON value, for use inside another document.
[[nodiscard]] nlohmann::ordered_json verification_document(const model::Verification& verification);

/// The same as JSON text, which ends with a newline.
[[nodiscard]] std::string verification_json(const model::Verification& verification);

/// Evidence for a warning that the preflight checks have shown gives way to a line that says so.
[[nodiscard]] model::Verification without_repeats(
    model::Verification verification, const std::optional<model::Verification>& earlier);

}  // namespace pgmahout::report
