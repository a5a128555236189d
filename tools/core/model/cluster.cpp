#include "model/cluster.hpp"

#include <algorithm>
#include <stdexcept>

#include "model/lower_case.hpp"
#include "model/stack.hpp"

namespace pgmahout::model {

const Node* Cluster::find(const std::string& node_name) const {
  const auto found = std::ranges::find(nodes, node_name, &Node::name);
  return found == nodes.end() ? nullptr : &*found;
}

const Node* Cluster::find(int id) const {
  const auto found = std::ranges::find(nodes, id, &Node::id);
  return found == nodes.end() ? nullptr : &*found;
}

const Node* Cluster::witness() const {
  const auto found = std::ranges::find_if(nodes, &Node::witness);
  return found == nodes.end() ? nullptr : &*found;
}

const Node& Cluster::last_successor() const {
  return *std::ranges::find_if(nodes.rbegin(), nodes.rend(), &Node::may_lead);
}

bool Cluster::confirms(const Node& node) const {
  constexpr PerStack kWitnessConfirms{true, false};
  return node.witness ? kWitnessConfirms.of(stack) : node.may_lead();
}

int Cluster::confirmers_beside(int primary) const {
  return static_cast<int>(std::ranges::count_if(
      nodes, [&](const Node& node) { return node.id != primary && confirms(node); }));
}

std::vector<std::string> Cluster::networks() const {
  std::vector<std::string> all{network};
  all.append_range(other_networks);
  return all;
}

const Node& Cluster::initial_primary() const {
  const auto found = std::ranges::find(nodes, true, &Node::initial_primary);
  if (found == nodes.end()) throw std::logic_error("a validated cluster has an initial primary");
  return *found;
}

bool Cluster::has_verifiable_servers() const {
  const auto given = with_lower_case_names(postgresql.settings);
  return tls.mode != TlsMode::off && !tls.authorities.empty() && !given.contains("ssl") &&
         !given.contains("ssl_cert_file");
}

}  // namespace pgmahout::model
