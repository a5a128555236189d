#pragma once

#include <vector>

#include "model/cluster.hpp"

// The objects that must exist in the database: the cluster's own and the inventory's.
namespace pgmahout::render {

/// Login roles: the superuser, the replication user, Pgpool-II's user, the nodes' role, that of a
/// replica in Kubernetes, then the inventory's.
[[nodiscard]] std::vector<model::DatabaseUser> roles_of(const model::Cluster& cluster);

/// Databases of the inventory, the superuser being the owner where none is given, and with the
/// encoding that the locale demands.
[[nodiscard]] std::vector<model::Database> databases_of(const model::Cluster& cluster);

/// pgpool_recovery where this Pgpool-II looks for it, then the inventory's.
[[nodiscard]] std::vector<model::Extension> extensions_of(const model::Cluster& cluster);

}  // namespace pgmahout::render
