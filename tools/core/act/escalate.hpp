#pragma once

#include "act/context.hpp"

namespace pgmahout::act {

/// Removes the virtual IP from all other nodes in parallel, before Pgpool-II brings it up here.
/// Never fails, because Pgpool-II brings the address up anyway. A node that does not answer is only
/// logged, as is any machine that still answers for the address.
void drop_vip_elsewhere(const Context& context);

/// Removes the virtual IP from this node, even if Pgpool-II's own command for that fails. Other
/// nodes are left alone: one of them may be the new leader and the rightful holder.
void drop_vip_here(const Context& context);

/// Asks the next leader to take the virtual IP. Call it right after this node has dropped it.
void hand_vip_on(const Context& context);

}  // namespace pgmahout::act
