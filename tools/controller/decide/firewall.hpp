#pragma once

#include <cstdint>
#include <vector>

#include "controller/model/site_facts.hpp"

namespace pgmahout::decide {

/// The ports that the firewall of every node must know.
struct FirewallPorts {
  using Numbers = std::vector<std::uint16_t>;

  Numbers tcp;  ///< opened to the cluster's network
  Numbers udp;
  Numbers internal_tcp;  ///< refused to all but the nodes
  Numbers internal_udp;
  Numbers watched_tcp;  ///< of the monitoring, which has no authentication
  Numbers proxy_tcp;    ///< opened to pgmahout_client_networks too
};

/// The ports of the inventory's cluster. A node that still runs another stack adds that stack's
/// ports, because a conversion needs both.
[[nodiscard]] FirewallPorts firewall_ports(const model::SiteRun& run);

}  // namespace pgmahout::decide
