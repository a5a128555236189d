#pragma once

#include <set>

#include "act/context.hpp"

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

}  // namespace pgmahout::act
