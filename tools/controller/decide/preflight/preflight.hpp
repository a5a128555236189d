#pragma once

#include <span>

#include "controller/decide/preflight/preflight_tables.hpp"

namespace pgmahout::decide {

/// Every rule, in the order of the report.
[[nodiscard]] std::span<const PreflightRule> preflight_rules();

/// Applies every rule once to the probes taken from the machines before installation. Pure.
[[nodiscard]] model::Verification judge_preflight(const PreflightSituation& situation);

/// The rules that the role preflight applies at every run. Ansible's facts suffice for them; the
/// other rules concern what Ansible has proven by then, or what later roles check. Errors: refused,
/// with every failed rule.
[[nodiscard]] model::Result<void> machines_are_fit(const PreflightSituation& situation);

}  // namespace pgmahout::decide
