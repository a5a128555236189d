#pragma once

#include "node/act/context.hpp"
#include "node/decide/client_ladder.hpp"

namespace pgmahout::act {

/// Tells `status`, the other nodes and the local guard what the probes of this node's ports show.
void note_ports(const Context& context, const model::PortOutcomes& ports);

/// The last verdict on this node's client ports. Without recent probes nothing is held against
/// them.
[[nodiscard]] decide::DoorVerdict noted_door(const Context& context);

}  // namespace pgmahout::act
