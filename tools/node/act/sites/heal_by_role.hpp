#pragma once

#include <functional>

#include "node/act/context.hpp"

namespace pgmahout::act::sites {

using Healing = std::function<model::Result<void>(const Context&)>;

/// The service pgmahout-heal of a cluster that has another site. It runs `as_leader` while this
/// site leads, and the follower while it does not.
[[nodiscard]] model::Result<void> heal_by_role(const Context& context, const Healing& as_leader);

}  // namespace pgmahout::act::sites
