#include "controller/decide/firewall.hpp"

#include <algorithm>

#include "model/services.hpp"

namespace pgmahout::decide {

namespace {

void add_number(FirewallPorts::Numbers& list, std::uint16_t number) {
  if (!std::ranges::contains(list, number)) list.push_back(number);
}

void add_ports(FirewallPorts& firewall, const std::vector<model::ServicePort>& ports) {
  using model::Callers;
  for (const auto& port : ports) {
    const bool is_tcp = port.protocol == "tcp";
    if (port.program == "prometheus" && port.callers != Callers::nodes)
      add_number(firewall.watched_tcp, port.number);
    if (port.callers == Callers::clients &&
        (port.program == "haproxy" || port.program == "pgbouncer"))
      add_number(firewall.proxy_tcp, port.number);
    if (port.callers == Callers::clients || port.callers == Callers::nodes)
      add_number(is_tcp ? firewall.tcp : firewall.udp, port.number);
    if (port.callers == Callers::nodes || port.callers == Callers::own_node)
      add_number(is_tcp ? firewall.internal_tcp : firewall.internal_udp, port.number);
  }
}

}  // namespace

FirewallPorts firewall_ports(const model::SiteRun& run) {
  FirewallPorts firewall;
  add_ports(firewall, model::ports_of(run.cluster));
  for (const auto& node : run.nodes)
    if (node.deployed && node.deployed->stack != run.cluster.stack)
      add_ports(firewall, node.deployed->manager_ports);
  return firewall;
}

}  // namespace pgmahout::decide
