#pragma once

#include "node/act/context.hpp"
#include "ports/agent/lease_order.hpp"

namespace pgmahout::act {

/// This node's part of the cluster's lease: see agent::LeaseRequest.
[[nodiscard]] model::Result<nlohmann::json> answer_lease(const Context& context,
                                                         const agent::LeaseRequest& request);

/// agent::with_lease() for a service of this node, which began to check the cluster at `looked`.
[[nodiscard]] model::Result<void> with_lease(const Context& context, const std::string& purpose,
                                             ports::TimePoint looked,
                                             const std::function<void()>& change);

}  // namespace pgmahout::act
