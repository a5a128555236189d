#pragma once

#include <array>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/cluster.hpp"

namespace pgmahout::model {

/// The stack that a table row applies to; nullopt: all stacks.
using OnlyFor = std::optional<Stack>;

[[nodiscard]] inline bool applies(OnlyFor only, const Cluster& cluster) {
  return !only || *only == cluster.stack;
}

/// One value for each stack. A new stack adds a parameter here, and the compiler then names every
/// table that lacks its column.
template <typename Value>
class PerStack {
 public:
  constexpr PerStack(Value pgpool, Value patroni) : values_{pgpool, patroni} {}

  [[nodiscard]] constexpr const Value& of(Stack stack) const {
    return values_.at(static_cast<std::size_t>(stack));
  }

 private:
  std::array<Value, 2> values_;
};

/// The firewall admits these callers to a port.
enum class Callers : std::uint8_t {
  clients,
  nodes,
  own_node,
  monitoring,  ///< the nodes and pgmahout_monitoring_network
};

/// A port that a service opens on a node. model/services.hpp lists all of them.
struct ServicePort {
  std::string_view setting;
  std::uint16_t number = 0;
  std::string_view program;
  Callers callers = Callers::nodes;
  std::string_view protocol = "tcp";
};

/// The properties of a cluster manager that common code depends on.
struct StackTraits {
  std::string manager;          ///< its name in messages
  std::string arbiter;          ///< what elects the leader; a column title in the status
  std::string arbiter_program;  ///< the program that votes, as JSON names it
  std::string package;          ///< the manager's package on Debian
  std::string branch;           ///< of that package; an update stays on it
  std::string failover_log;     ///< the unit whose journal explains a failover
  std::vector<ServicePort> ports;
  std::uint16_t client_port = 0;  ///< where applications write, on the virtual IP
  std::uint16_t login_port = 0;   ///< where nodes log in on the virtual IP, as any role
  std::span<const Node> arbiters;
  std::size_t fewest_nodes = 1;  ///< that must stay when a node is retired
  /// It starts PostgreSQL itself, chooses the synchronous standbys and keeps slots on all nodes.
  bool runs_server = false;
  /// It serves clients itself, from pools of connections. Without that they need HAProxy.
  bool has_pools = false;
  std::vector<Extension> extensions;  ///< that it needs in PostgreSQL
};

[[nodiscard]] StackTraits traits_of(const Cluster& cluster);

}  // namespace pgmahout::model
