#pragma once

#include "model/cluster.hpp"

namespace pgmahout::settings {

/// Pgpool-II's num_init_children: what the inventory says. If that is 0: as many as the memory of
/// the smallest node carries and a given max_connections allows, at least 32.
[[nodiscard]] int num_init_children(const model::Cluster& cluster);

/// That number and pool_size() on one node. A witness has memory for few children.
[[nodiscard]] int num_init_children(const model::Cluster& cluster, const model::Node& node);
[[nodiscard]] std::int64_t pool_size(const model::Cluster& cluster, const model::Node& node);

/// PostgreSQL's max_connections: what the inventory says, or what is derived when that is 0.
[[nodiscard]] int max_connections(const model::Cluster& cluster);

/// Connections that PostgreSQL must accept when every Pgpool-II has filled its pools:
/// nodes x num_init_children x max_pool.
[[nodiscard]] std::int64_t pool_connections(const model::Cluster& cluster);

/// The number of sessions of one Pgpool-II, and how many of them it reserves for refusing excess
/// clients.
[[nodiscard]] std::int64_t pool_size(const model::Cluster& cluster);
[[nodiscard]] std::int64_t reserved_sessions(const model::Cluster& cluster);

/// With shared sessions: those of one PgBouncer for looking passwords up, in all databases
/// together.
inline constexpr std::int64_t kSharedLookupSessions = 8;

/// The size of each of PgBouncer's pools: what the inventory says, or what fits.
[[nodiscard]] std::int64_t pooler_pool_size(const model::Cluster& cluster);

/// The sessions that one PgBouncer may open for one role in all databases together. Without shared
/// sessions that is all the room that max_connections leaves.
[[nodiscard]] std::int64_t pooler_sessions_of_role(const model::Cluster& cluster);

/// Connections that PostgreSQL must accept when every PgBouncer has filled the pools of the
/// inventory's databases; 0 without PgBouncer.
[[nodiscard]] std::int64_t pooler_connections(const model::Cluster& cluster);

/// The default max_connections: pool_connections() for at least five nodes, plus 20 for users and
/// tools, rounded up to a multiple of 50, at least PostgreSQL's default of 100. Sizing for five
/// lets nodes join and leave without restarting the others. Lowering the value would restart the
/// primary first, because a standby does not start with a lower value than its primary. PgBouncer
/// gets the room of the absent nodes, and raises the value only if that is too small.
[[nodiscard]] int derived_max_connections(const model::Cluster& cluster);

struct WrittenSize {
  std::string name;  ///< as the inventory spells it; empty: it does not set it
  double megabytes = 0;
};

/// The size that pgmahout_postgresql_settings gives that parameter, which counts in MB or in pages.
[[nodiscard]] WrittenSize given_size(const model::Cluster& cluster, const std::string& parameter,
                                     double default_megabytes);

/// The default password of the PCP user: 32 hexadecimal digits, derived one-way from
/// pgmahout_password_key.
[[nodiscard]] model::Secret derived_pcp_password(const model::Cluster& cluster);

/// The default passphrase of the backups, derived the same way.
[[nodiscard]] model::Secret derived_backup_passphrase(const model::Cluster& cluster);

/// The seed of the node's key for etcd and Patroni. With a null node, the seed of their CA's key.
[[nodiscard]] model::Secret derived_member_seed(const model::Cluster& cluster,
                                                const model::Node* node);

/// For a cluster whose inventory has no CA.
[[nodiscard]] model::Secret derived_authority_seed(const model::Cluster& cluster);

/// Both change with the superuser's password.
[[nodiscard]] model::Secret derived_page_password(const model::Cluster& cluster);
[[nodiscard]] model::Secret derived_page_seed(const model::Cluster& cluster,
                                              const std::string& purpose);

/// The password of model::kPoolerRole. It changes with the superuser's.
[[nodiscard]] model::Secret derived_pooler_password(const model::Cluster& cluster);

/// The password of model::kReplicaRole. It changes with the superuser's.
[[nodiscard]] model::Secret derived_replica_password(const model::Cluster& cluster);

/// PostgreSQL's wal_keep_size while a replica in Kubernetes is admitted, which uses no slot.
[[nodiscard]] std::string wal_kept_for_replica(const model::Cluster& cluster);

/// The password of model::kNodeRole. It changes whenever the inventory's superuser password does.
[[nodiscard]] model::Secret derived_node_password(const model::Cluster& cluster);

/// superuser_reserved_connections. The guards and the commands of all nodes draw on them.
[[nodiscard]] int reserved_for_superusers(const model::Cluster& cluster);

}  // namespace pgmahout::settings
