#pragma once

#include "model/cluster.hpp"

namespace pgmahout::settings {

/// Connections that PostgreSQL must bear when every Pgpool-II has filled its pools:
/// nodes x num_init_children x max_pool.
[[nodiscard]] std::int64_t pool_connections(const model::Cluster& cluster);

/// Clients that one Pgpool-II takes at once, and how many of these sessions it keeps free to refuse
/// whoever comes too much.
[[nodiscard]] std::int64_t pool_size(const model::Cluster& cluster);
[[nodiscard]] std::int64_t reserved_sessions(const model::Cluster& cluster);

/// max_connections when the user gives none: the above for five nodes or more, plus 20 for people
/// and tools, rounded up to a multiple of 50, at least PostgreSQL's own default of 100. For five,
/// so that nodes come and go without a restart of those that stay: it would have to begin with the
/// primary where the number shrinks, for a standby does not start with less than its primary has.
[[nodiscard]] int derived_max_connections(const model::Cluster& cluster);

/// The password of the PCP user when the inventory gives none: 32 hexadecimal digits that nobody
/// can compute without pgmahout_password_key, and that do not tell that key.
[[nodiscard]] model::Secret derived_pcp_password(const model::Cluster& cluster);

/// What encrypts the backups when the inventory gives nothing, made the same way.
[[nodiscard]] model::Secret derived_backup_passphrase(const model::Cluster& cluster);

/// The seed of the key of that node among the members of etcd and Patroni; null: of their
/// authority.
[[nodiscard]] model::Secret derived_member_seed(const model::Cluster& cluster,
                                                const model::Node* node);

}  // namespace pgmahout::settings
