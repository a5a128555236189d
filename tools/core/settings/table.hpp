#pragma once

#include <cstdint>
#include <span>

#include "settings/settings.hpp"

namespace pgmahout::settings {

inline constexpr std::int64_t kMaximumPort = 65535;

/// The parts of the one table, by topic, in the order in which they are applied.
[[nodiscard]] std::span<const Setting> cluster_rows();
[[nodiscard]] std::span<const Setting> tls_rows();
[[nodiscard]] std::span<const Setting> failover_rows();
[[nodiscard]] std::span<const Setting> postgresql_server_rows();
[[nodiscard]] std::span<const Setting> postgresql_limit_rows();
[[nodiscard]] std::span<const Setting> postgresql_content_rows();
[[nodiscard]] std::span<const Setting> pgpool_server_rows();
[[nodiscard]] std::span<const Setting> pgpool_pool_rows();
[[nodiscard]] std::span<const Setting> patroni_rows();
[[nodiscard]] std::span<const Setting> proxy_rows();
[[nodiscard]] std::span<const Setting> entrance_rows();
[[nodiscard]] std::span<const Setting> monitoring_rows();
[[nodiscard]] std::span<const Setting> backup_rows();
[[nodiscard]] std::span<const Setting> ansible_rows();
[[nodiscard]] std::span<const Setting> node_rows();
[[nodiscard]] std::span<const Setting> proxmox_rows();
[[nodiscard]] std::span<const Setting> kubernetes_rows();
[[nodiscard]] std::span<const Setting> other_site_rows();
[[nodiscard]] std::span<const Setting> playbook_rows();

}  // namespace pgmahout::settings
