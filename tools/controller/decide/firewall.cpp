#include "controller/decide/firewall.hpp"

#include <algorithm>

#include "model/stack.hpp"

namespace pgmahout::decide {

namespace {

void add_numbers(FirewallPorts::Numbers& list, const FirewallPorts::Numbers& numbers) {
  for (const auto number : numbers)
    if (std::ranges::count(list, number) == 0) list.push_back(number);
}

void add_manager_ports(FirewallPorts& firewall, const std::vector<model::ManagerPort>& ports) {
  for (const auto& port : ports) {
    const bool is_tcp = port.protocol == "tcp";
    if (port.callers != model::Callers::own_node)
      add_numbers(is_tcp ? firewall.tcp : firewall.udp, {port.number});
    if (port.callers != model::Callers::clients)
      add_numbers(is_tcp ? firewall.internal_tcp : firewall.internal_udp, {port.number});
  }
}

void add_proxy_ports(FirewallPorts& firewall, const model::Proxy& proxy) {
  if (!proxy.wanted) return;
  add_numbers(firewall.tcp, {proxy.handover_port, proxy.health_port, proxy.read_port,
                             proxy.statistics_port, proxy.write_port});
  add_numbers(firewall.internal_tcp, {proxy.handover_port, proxy.health_port});
}

void add_monitoring_ports(FirewallPorts& firewall, const model::Monitoring& monitoring) {
  if (!monitoring.wanted()) return;
  firewall.watched_tcp = {monitoring.node_exporter_port, monitoring.postgres_exporter_port};
  if (!monitoring.has_prometheus()) return;
  add_numbers(firewall.watched_tcp, {monitoring.prometheus_port, monitoring.alertmanager_port});
  add_numbers(firewall.tcp, {monitoring.alertmanager_peer_port});
  add_numbers(firewall.internal_tcp, {monitoring.alertmanager_peer_port});
}

}  // namespace

FirewallPorts firewall_ports(const model::SiteRun& run) {
  FirewallPorts firewall;
  firewall.tcp = {run.cluster.postgresql.port};
  add_manager_ports(firewall, model::traits_of(run.cluster).ports);
  for (const auto& node : run.nodes)
    if (node.deployed && node.deployed->stack != run.cluster.stack)
      add_manager_ports(firewall, node.deployed->manager_ports);
  add_proxy_ports(firewall, run.cluster.proxy);
  add_monitoring_ports(firewall, run.cluster.monitoring);
  return firewall;
}

}  // namespace pgmahout::decide
