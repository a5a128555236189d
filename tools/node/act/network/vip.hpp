#pragma once

#include <optional>

#include "node/act/context.hpp"

namespace pgmahout::act {

/// The device that would get the address, as sudoers names it.
[[nodiscard]] std::string vip_device(const Context& context);

/// Whether this node has the virtual IP.
[[nodiscard]] bool vip_is_here(const Context& context);

/// Removes the virtual IP from this node. Returns whether the node had it.
[[nodiscard]] model::Result<bool> drop_vip(const Context& context);

/// Adds the virtual IP to this node.
[[nodiscard]] model::Result<void> take_vip(const Context& context);

/// The hardware address of another machine that answers for the virtual IP, or nothing. Takes a
/// second if there is no reply (arping). Always nothing for IPv6, which detects duplicates itself.
[[nodiscard]] model::Result<std::optional<std::string>> holder_of_vip(const Context& context);

/// Announces to the network that this node has the virtual IP; takes a second. Does nothing for
/// IPv6, which does that itself.
[[nodiscard]] model::Result<void> announce_vip(const Context& context);

}  // namespace pgmahout::act
