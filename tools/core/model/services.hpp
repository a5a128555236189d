#pragma once

#include <string>
#include <vector>

#include "model/layout.hpp"
#include "model/stack.hpp"

namespace pgmahout::model {

// One table of the services on a node: a new service gets a row in services.cpp. Firewall,
// preflight, the inventory's rules, verify and diagnose read it.

/// The ports that every node of that cluster opens.
[[nodiscard]] std::vector<ServicePort> ports_of(const Cluster& cluster);

// These name units without ".service", and leave out those that the layout's node does not run.

/// The units that a failover depends on. Every cluster has them.
[[nodiscard]] std::vector<std::string> failover_units(const Layout& layout);
/// The units that must run in that cluster.
[[nodiscard]] std::vector<std::string> wanted_units(const Cluster& cluster, const Layout& layout);
/// The units that any cluster may have.
[[nodiscard]] std::vector<std::string> all_units(const Layout& layout);

}  // namespace pgmahout::model
