#pragma once

#include <vector>

#include "agent/reach.hpp"
#include "model/way.hpp"

namespace pgmahout::agent {

/// Has that node test now whether it can send requests and queries to every node. An older agent
/// lacks this operation, which gives an empty list.
[[nodiscard]] model::Result<std::vector<model::Way>> ask_ways(const Reach& reach,
                                                              const model::Node& node,
                                                              const ports::Deadline& deadline);

/// Has that node check that it could be stopped and started. An older agent counts as passing.
[[nodiscard]] model::Result<void> ask_to_rehearse(const Reach& reach, const model::Node& node,
                                                  const ports::Deadline& deadline);

}  // namespace pgmahout::agent
