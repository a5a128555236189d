#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <map>

#include "controller/inventory/rules/rule_tables.hpp"
#include "model/services.hpp"
#include "settings/address.hpp"

namespace pgmahout::inventory::rules {

namespace {

constexpr std::array<std::string_view, 3> kAddress{"pgmahout_address", "ansible_host",
                                                   "pgmahout_network"};
constexpr std::array<std::string_view, 2> kAddressOnly{"pgmahout_address", "ansible_host"};
constexpr std::array<std::string_view, 2> kVip{"pgmahout_vip", "pgmahout_network"};
constexpr std::array<std::string_view, 3> kVipAddress{"pgmahout_vip", "pgmahout_address",
                                                      "ansible_host"};
constexpr std::array<std::string_view, 23> kPorts{"pgmahout_postgresql_port",
                                                  "pgmahout_pgpool_port",
                                                  "pgmahout_pcp_port",
                                                  "pgmahout_watchdog_port",
                                                  "pgmahout_heartbeat_port",
                                                  "pgmahout_patroni_port",
                                                  "pgmahout_etcd_port",
                                                  "pgmahout_etcd_peer_port",
                                                  "pgmahout_haproxy",
                                                  "pgmahout_write_port",
                                                  "pgmahout_read_port",
                                                  "pgmahout_handover_port",
                                                  "pgmahout_read_handover_port",
                                                  "pgmahout_stats_port",
                                                  "pgmahout_health_port",
                                                  "pgmahout_pgbouncer",
                                                  "pgmahout_pgbouncer_port",
                                                  "pgmahout_monitoring",
                                                  "pgmahout_node_exporter_port",
                                                  "pgmahout_postgres_exporter_port",
                                                  "pgmahout_prometheus_port",
                                                  "pgmahout_alertmanager_port",
                                                  "pgmahout_alertmanager_peer_port"};

void addresses_are_addresses(const RuleContext& context) {
  for (const auto& node : context.cluster().nodes) {
    if (settings::parse_address(node.address)) continue;
    context.refuse(node, fmt::format("\"{}\" is not an IP address", node.address),
                   "set pgmahout_address to the node's address in pgmahout_network; a name works "
                   "only if this machine resolves it to exactly one address in that network");
  }
}

void addresses_in_network(const RuleContext& context) {
  const auto networks = context.cluster().networks();
  for (const auto& node : context.cluster().nodes) {
    const auto address = settings::parse_address(node.address);
    if (!settings::parse_network(networks.front()) || !address) continue;
    const auto network = settings::network_with(networks, *address);
    if (!network)
      context.refuse(
          node,
          fmt::format("{} is not in the network {}", node.address, fmt::join(networks, " or ")),
          "set pgmahout_address to the node's address in it, or correct pgmahout_network");
    else if (network->is_broadcast(*address) || network->is_base(*address))
      context.refuse(node,
                     fmt::format("{} is the network's own or its broadcast address", node.address),
                     "use a host's address");
  }
}

void unique_addresses(const RuleContext& context) {
  std::map<std::string, std::string> owners;
  for (const auto& node : context.cluster().nodes) {
    const auto address = settings::parse_address(node.address);
    if (!address) continue;
    const auto [owner, is_new] = owners.try_emplace(settings::to_string(*address), node.name);
    if (!is_new)
      context.refuse(node, fmt::format("{} is the address of {} too", node.address, owner->second),
                     "give every node an address of its own");
  }
}

void vip_in_network(const RuleContext& context) {
  const auto network = settings::parse_network(context.cluster().network);
  const auto vip = settings::parse_address(context.cluster().vip);
  if (!network || !vip) return;
  if (!network->contains(*vip))
    context.refuse(fmt::format("{} is not in the network {}", context.cluster().vip,
                               context.cluster().network),
                   "choose a free address of the nodes' network");
  else if (network->is_base(*vip) || network->is_broadcast(*vip))
    context.refuse(
        fmt::format("{} is the network's own or its broadcast address", context.cluster().vip),
        "choose a free host address");
}

void networks_fit(const RuleContext& context) {
  const auto& cluster = context.cluster();
  if (cluster.other_networks.empty()) return;
  const auto is_other_family = [&](const std::string& other) {
    return other.contains(':') != cluster.network.contains(':');
  };
  if (std::ranges::any_of(cluster.other_networks, is_other_family))
    context.refuse("has both IPv4 and IPv6", "give all nodes addresses of one kind");
  if (!cluster.vip.empty())
    context.refuse("a virtual IP cannot move between networks",
                   "remove pgmahout_vip, and choose another client endpoint (docs/entrance.md)");
  if (cluster.proxmox.wanted())
    context.refuse("pgmahout makes VMs in one network only",
                   "make the VMs yourself, and remove the settings of Proxmox");
}

void one_entrance(const RuleContext& context) {
  const auto& cluster = context.cluster();
  const auto& entrance = cluster.entrance;
  if (cluster.vip.empty() && !cluster.proxy.wanted)
    context.refuse(
        "is not set, and without HAProxy clients have no other endpoint",
        "set it to an unused address in pgmahout_network, or set pgmahout_haproxy to true");
  if (!cluster.vip.empty() && !(entrance.address.empty() && entrance.hook.empty()))
    context.refuse(
        "cannot be combined with pgmahout_entry_address or pgmahout_entry_hook",
        "keep one client endpoint; pgmahout_tls_names adds further names to the certificates");
  if (cluster.vip.empty() && !entrance.hook.empty() && entrance.address.empty()) {
    RuleContext about = context;
    about.key = "pgmahout_entry_hook";
    about.refuse("needs the address or name that it moves", "set pgmahout_entry_address");
  }
}

void pooler_can_serve(const RuleContext& context) {
  const auto& cluster = context.cluster();
  if (!cluster.pooler.wanted) return;
  if (!cluster.proxy.wanted)
    context.refuse("PgBouncer needs HAProxy to find the primary", "set pgmahout_haproxy to true");
  if (cluster.entrance.follows_primary)
    context.refuse("PgBouncer cannot hold its clients while their address moves",
                   "remove pgmahout_vip_follows_primary");
}

void vip_is_free(const RuleContext& context) {
  const auto vip = settings::parse_address(context.cluster().vip);
  for (const auto& node : context.cluster().nodes) {
    if (vip && settings::parse_address(node.address) == vip)
      context.refuse(fmt::format("{} is the address of {}", context.cluster().vip, node.name),
                     "choose a free address of the nodes' network");
  }
}

void distinct_ports(const RuleContext& context) {
  std::map<std::uint16_t, std::string_view> owners;
  for (const auto& port : model::ports_of(context.cluster())) {
    const auto [owner, is_new] = owners.try_emplace(port.number, port.setting);
    if (is_new || owner->second == port.setting) continue;  // one setting, for TCP and UDP
    RuleContext about = context;
    about.key = port.setting;
    about.refuse(fmt::format("{} is the port of {} too", port.number, owner->second),
                 "everything that listens on a node needs a port of its own");
  }
}

constexpr std::array<std::string_view, 2> kNetworks{"pgmahout_network", "pgmahout_vip"};
constexpr std::array<std::string_view, 4> kEntrance{
    "pgmahout_vip", "pgmahout_haproxy", "pgmahout_entry_address", "pgmahout_entry_hook"};
constexpr std::array<std::string_view, 3> kPooler{"pgmahout_pgbouncer", "pgmahout_haproxy",
                                                  "pgmahout_vip_follows_primary"};

constexpr std::array<Rule, 9> kNetworkRules{{
    {"addresses-are-addresses",
     "Every node has an IP address: names would need a name server "
     "during a failover.",
     kAddressOnly, addresses_are_addresses},
    {"addresses-in-network",
     "Every node has a host address of the network, from which the access rules are derived.",
     kAddress, addresses_in_network},
    {"unique-addresses", "No two nodes share an address.", kAddressOnly, unique_addresses},
    {"vip-in-network",
     "The virtual address is a host's address of the network, or no switch "
     "would deliver its packets.",
     kVip, vip_in_network},
    {"vip-is-free", "The virtual address is not a node's own address.", kVipAddress, vip_is_free},
    {"networks-fit",
     "Several networks are of one address family, and have neither a virtual address nor VMs of "
     "pgmahout.",
     kNetworks, networks_fit},
    {"one-entrance", "Clients have one endpoint. Any other than a virtual address needs HAProxy.",
     kEntrance, one_entrance},
    {"pooler-can-serve",
     "PgBouncer has HAProxy behind it, and an address that stays during a switchover.", kPooler,
     pooler_can_serve},
    {"distinct-ports",
     "The ports of a node differ, heartbeat included, so that one firewall rule means one thing.",
     kPorts, distinct_ports},
}};

}  // namespace

std::span<const Rule> network_rules() { return kNetworkRules; }

}  // namespace pgmahout::inventory::rules
