#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Whether clients hold nearly all connections of that node's server. Pgpool-II's checks are then
/// refused like any client, and it takes the server for lost. False if the server does not answer.
[[nodiscard]] bool is_crowded(const Context& context, const model::Node& node);

}  // namespace pgmahout::act
