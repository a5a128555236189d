#pragma once

#include <nlohmann/json.hpp>

#include "model/cluster.hpp"

namespace pgmahout::render {

/// The settings that Patroni keeps in etcd, for all nodes.
[[nodiscard]] nlohmann::json patroni_settings(const model::Cluster& cluster);

/// The etcd prefix of the cluster's keys. Patroni appends the cluster's name.
inline constexpr const char* kEtcdNamespace = "/service/";

/// The record in the node's state directory that names the standbys for a server that Patroni did
/// not promote.
inline constexpr const char* kStandbyNamesRecord = "standby_names.conf";

}  // namespace pgmahout::render
