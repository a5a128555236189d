#pragma once

#include "model/kubernetes.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// Describes this node's primary as the source of a replica in Kubernetes.
[[nodiscard]] model::Result<model::MoveSource> describe_source(const Context& context);

}  // namespace pgmahout::act
