#pragma once

#include <functional>

#include "act/context.hpp"

namespace pgmahout::act {

/// Attaches a node to the local Pgpool-II by PCP and verifies that it shows as up: the command's
/// success only means that the request was queued. Before each attempt `may_be` says whether the
/// node may still be attached.
[[nodiscard]] model::Result<void> attach(
    const Context& context, const model::Node& node,
    const std::function<bool()>& may_be = [] { return true; });

/// Detaches a replaced primary from the local Pgpool-II, unless it shows as down already.
/// failover_command then finds the new primary, and Pgpool-II searches for it afterwards. Returns
/// false if the detach failed; that Pgpool-II is then informed by its guard.
[[nodiscard]] bool detach_replaced(const Context& context, const model::Node& old_primary);

}  // namespace pgmahout::act
