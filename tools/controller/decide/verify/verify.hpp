#pragma once

#include <span>

#include "controller/decide/verify/verify_situation.hpp"

namespace pgmahout::decide {

/// Every rule, in the order of the report.
[[nodiscard]] std::span<const Rule> verification_rules();

/// Runs the checks of the cluster's stack on what was observed. Pure.
[[nodiscard]] model::Verification verify(const Situation& situation);

}  // namespace pgmahout::decide
