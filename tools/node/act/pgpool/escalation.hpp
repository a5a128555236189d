#pragma once

#include <set>

#include "node/act/context.hpp"

namespace pgmahout::act {

enum class Inheritance : std::uint8_t {
  taken,    ///< the virtual IP is here now
  another,  ///< another node, or no node, is to hold it
  unknown,  ///< the watchdog did not answer
};

/// Whether this node's watchdog will be elected leader once the nodes in `gone` are lost.
[[nodiscard]] bool is_next_leader(const Context& context, const std::set<int>& gone);

/// Brings the virtual IP up on this node if its watchdog will be elected, so that clients need not
/// wait six seconds for the election. `gone` are the nodes that cannot lead. If another node is
/// elected after all, it has the address removed here before bringing it up.
[[nodiscard]] Inheritance inherit_vip(const Context& context, const std::set<int>& gone);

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
