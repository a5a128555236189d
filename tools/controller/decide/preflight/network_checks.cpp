#include <algorithm>
#include <array>

#include "controller/decide/preflight/preflight_tables.hpp"

namespace pgmahout::decide {

namespace {

using model::MachineProbe;
using model::Node;
using model::Verdict;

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
    return entry.second && std::ranges::contains(entry.second->link_addresses, link);
  });
}

// A node that holds the VIP is fine. A silent node may be the holder, so then
// the check only warns. A node that took the VIP during the probe is recognised by its MAC address.
Outcome judge_vip(const PreflightSituation& situation) {
  const auto& cluster = situation.cluster;
  const auto holds = [&](const auto& entry) {
    return entry.second && has_address(*entry.second, cluster.vip);
  };
  if (cluster.vip.empty() || std::ranges::any_of(situation.seen.nodes, holds)) return {};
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

constexpr auto kNetworkChecks = std::to_array<PreflightRule>({
    {"network.peers", "every machine reaches the SSH port of every other",
     "check the firewalls and routes between the two; sshd must listen at the node's address",
     judge_peers},
    {"network.vip", "no other host answers at the virtual IP",
     "choose a free address for pgmahout_vip, outside of any DHCP range", judge_vip},
});

}  // namespace

std::span<const PreflightRule> network_checks() { return kNetworkChecks; }

}  // namespace pgmahout::decide
