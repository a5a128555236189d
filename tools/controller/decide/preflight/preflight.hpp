#pragma once

#include <span>

#include "controller/decide/preflight/rules.hpp"

namespace pgmahout::decide {

/// Every rule, in the order of the report.
[[nodiscard]] std::span<const PreflightRule> preflight_rules();

/// Applies every rule once to the probes taken from the machines before installation. Pure.
[[nodiscard]] model::Verification judge_preflight(const PreflightSituation& situation);

}  // namespace pgmahout::decide
