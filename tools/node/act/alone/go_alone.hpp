#pragma once

#include <string>
#include <vector>

#include "node/act/context.hpp"
#include "node/act/records/alone_record.hpp"

namespace pgmahout::act {

/// Stores the record on this node, and then on the others that acknowledge commits. Returns the
/// names of those that have it.
[[nodiscard]] model::Result<std::vector<std::string>> announce_alone(const Context& context,
                                                                     const Alone& alone);

/// Lets this primary commit without a standby, once every failover with a proof would meet a node
/// that knows. Returns those nodes.
[[nodiscard]] model::Result<std::vector<std::string>> go_alone(const Context& context);

}  // namespace pgmahout::act
