#pragma once

#include <span>

#include "controller/inventory/rules.hpp"

namespace pgmahout::inventory::rules {

/// The rules, by topic.
[[nodiscard]] std::span<const Rule> node_rules();
[[nodiscard]] std::span<const Rule> tag_rules();
[[nodiscard]] std::span<const Rule> network_rules();
[[nodiscard]] std::span<const Rule> version_rules();
[[nodiscard]] std::span<const Rule> capacity_rules();
[[nodiscard]] std::span<const Rule> replication_rules();
[[nodiscard]] std::span<const Rule> timer_rules();
[[nodiscard]] std::span<const Rule> path_rules();
[[nodiscard]] std::span<const Rule> name_rules();
[[nodiscard]] std::span<const Rule> secret_rules();
[[nodiscard]] std::span<const Rule> hba_rules();
[[nodiscard]] std::span<const Rule> parameter_rules();
[[nodiscard]] std::span<const Rule> adoption_rules();
[[nodiscard]] std::span<const Rule> tls_rules();
[[nodiscard]] std::span<const Rule> backup_rules();
[[nodiscard]] std::span<const Rule> monitoring_rules();
[[nodiscard]] std::span<const Rule> stack_rules();
[[nodiscard]] std::span<const Rule> other_site_rules();
[[nodiscard]] std::span<const Rule> proxmox_rules();

/// These hold only for CloudNativePG's manifests, and for those of a replica.
[[nodiscard]] std::span<const Rule> manifest_rules();
[[nodiscard]] std::span<const Rule> replica_rules();

}  // namespace pgmahout::inventory::rules
