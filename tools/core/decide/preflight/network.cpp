#include <algorithm>
#include <array>
#include <utility>

#include "decide/preflight/rules.hpp"
#include "model/stack.hpp"

namespace pgmahout::decide {

namespace {

using model::MachineAddress;
using model::MachineProbe;
using model::Node;
using model::Verdict;

bool has_address(const MachineProbe& probe, const std::string& address) {
  return std::ranges::find(probe.addresses, address, &MachineAddress::address) !=
         probe.addresses.end();
}

bool has_device(const MachineProbe& probe, const std::string& device) {
  return device.empty() || std::ranges::find(probe.addresses, device, &MachineAddress::device) !=
                               probe.addresses.end();
}

bool is_postgresql(const model::ListeningSocket& socket) {
  return socket.process == "postgres" || socket.process == "postmaster";
}

bool is_port_of_proxy(const model::Proxy& proxy, int port) {
  const std::array<int, 5> ports{proxy.write_port, proxy.read_port, proxy.handover_port,
                                 proxy.statistics_port, proxy.health_port};
  return proxy.wanted && std::ranges::find(ports, port) != ports.end();
}

bool is_port_of_monitoring(const model::Monitoring& monitoring, int port) {
  if (monitoring.has_prometheus() &&
      (port == monitoring.prometheus_port || port == monitoring.alertmanager_port ||
       port == monitoring.alertmanager_peer_port))
    return true;
  return monitoring.wanted() &&
         (port == monitoring.node_exporter_port || port == monitoring.postgres_exporter_port);
}

// The cluster manager's program that should listen on this port; empty if none.
std::string_view manager_at(const model::Cluster& cluster, const model::ListeningSocket& socket) {
  for (const auto& port : model::traits_of(cluster).ports)
    if (port.number == socket.port && port.protocol == socket.protocol) return port.program;
  return {};
}

// A PostgreSQL with another data directory blocks the port like any other program.
bool is_ours(const model::Cluster& cluster, const model::ListeningSocket& socket) {
  const auto& postgresql = cluster.postgresql;
  if (is_port_of_proxy(cluster.proxy, socket.port))
    return socket.process == "haproxy" || socket.process == "guard";
  if (is_port_of_monitoring(cluster.monitoring, socket.port))
    return socket.process.starts_with("prometheus");
  if (const auto program = manager_at(cluster, socket); !program.empty())
    return socket.process == program;
  return is_postgresql(socket) &&
         (socket.directory.empty() || socket.directory == postgresql.data_directory);
}

std::string name_of(const model::ListeningSocket& socket) {
  const bool tells = is_postgresql(socket) && !socket.directory.empty();
  return tells ? "the PostgreSQL of " + socket.directory : socket.process;
}

bool is_wanted(const model::Cluster& cluster, const model::ListeningSocket& socket) {
  if (!manager_at(cluster, socket).empty()) return true;
  return socket.protocol == "tcp" &&
         (socket.port == cluster.postgresql.port || is_port_of_proxy(cluster.proxy, socket.port) ||
          is_port_of_monitoring(cluster.monitoring, socket.port));
}

std::string addresses_of(const std::vector<MachineAddress>& addresses) {
  std::string text;
  for (const auto& each : addresses) text += (text.empty() ? "" : ", ") + each.address;
  return text;
}

}  // namespace

Outcome judge_address(const PreflightSituation& situation) {
  return each_machine(situation, [&](const Node& node, const MachineProbe& probe) {
    Outcome outcome;
    if (!has_address(probe, node.address))
      outcome.fail("it does not have the address " + node.address + ", only " +
                   addresses_of(probe.addresses));
    if (!has_device(probe, situation.cluster.vip_interface))
      outcome.fail("it has no device " + situation.cluster.vip_interface +
                   " with an address, which the virtual IP needs");
    return outcome;
  });
}

Outcome judge_peers(const PreflightSituation& situation) {
  return each_machine(situation, [&](const Node& node, const MachineProbe& probe) {
    Outcome outcome;
    for (const Node& other : situation.cluster.nodes) {
      if (other.name == node.name) continue;
      const auto found = probe.peers.find(other.address);
      if (found == probe.peers.end())
        outcome.add(Verdict::skipped, "it did not try to reach " + other.name);
      else if (!found->second.empty())
        outcome.fail("it cannot reach " + other.name + " (" + other.address + " port " +
                     std::to_string(other.ssh_port) + "): " + found->second);
    }
    return outcome;
  });
}

bool has_link(const PreflightSituation& situation, const std::string& link) {
  return std::ranges::any_of(situation.seen.nodes, [&](const auto& entry) {
    return entry.second && std::ranges::count(entry.second->link_addresses, link) > 0;
  });
}

// A node that holds the VIP is the leader, which is fine. A silent node may be the holder, so then
// the check only warns. A node that took the VIP during the probe is recognised by its MAC address.
Outcome judge_vip(const PreflightSituation& situation) {
  const auto& cluster = situation.cluster;
  const auto holds = [&](const auto& entry) {
    return entry.second && has_address(*entry.second, cluster.vip);
  };
  if (std::ranges::any_of(situation.seen.nodes, holds)) return {};
  const bool all_answered = std::ranges::all_of(cluster.nodes, [&](const Node& node) {
    const auto found = situation.seen.nodes.find(node.name);
    return found != situation.seen.nodes.end() && found->second.has_value();
  });
  return each_machine(situation, [&](const Node& /*node*/, const MachineProbe& probe) {
    Outcome outcome;
    if (!probe.vip_answered_by.empty() && !has_link(situation, probe.vip_answered_by))
      outcome.add(all_answered ? Verdict::fail : Verdict::warn,
                  "a machine with the hardware address " + probe.vip_answered_by + " answers at " +
                      cluster.vip +
                      (all_answered ? ", and none of the nodes holds it"
                                    : "; it may be a node that did not answer"));
    return outcome;
  });
}

Outcome judge_ports(const PreflightSituation& situation) {
  return each_machine(situation, [&](const Node& /*node*/, const MachineProbe& probe) {
    Outcome outcome;
    if (!probe.sockets_known) outcome.add(Verdict::skipped, "ss(8) is not installed");
    for (const auto& socket : probe.sockets) {
      if (!is_wanted(situation.cluster, socket) || is_ours(situation.cluster, socket)) continue;
      // Without root the socket's owner is unknown, and it may be ours.
      const bool unknown = socket.process.empty();
      if (unknown && probe.privilege == model::Privilege::refused) continue;
      outcome.fail((unknown ? "an unknown program" : name_of(socket)) + " listens at " +
                   std::to_string(socket.port) + "/" + socket.protocol);
    }
    return outcome;
  });
}

}  // namespace pgmahout::decide
