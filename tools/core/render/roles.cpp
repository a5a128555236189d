#include "render/roles.hpp"

#include "model/stack.hpp"
#include "settings/derived.hpp"
#include "settings/encodings.hpp"

namespace pgmahout::render {

std::vector<model::DatabaseUser> roles_of(const model::Cluster& cluster) {
  const auto& postgresql = cluster.postgresql;
  std::vector<model::DatabaseUser> roles{
      {postgresql.superuser, postgresql.superuser_password, {"SUPERUSER"}, {}},
      {postgresql.replication_user, postgresql.replication_password, {"REPLICATION"}, {}},
      // pg_monitor: without it pg_stat_replication shows Pgpool-II no state and no lag.
      {cluster.pgpool.user, cluster.pgpool.password, {}, {"pg_monitor"}},
      {model::kNodeRole, settings::derived_node_password(cluster), {"SUPERUSER"}, {}}};
  if (cluster.pooler.wanted)
    roles.push_back({model::kPoolerRole, settings::derived_pooler_password(cluster), {}, {}});
  if (cluster.has_outside_replicas())
    roles.push_back(
        {model::kReplicaRole, settings::derived_replica_password(cluster), {"REPLICATION"}, {}});
  roles.append_range(postgresql.users);
  return roles;
}

std::vector<model::Database> databases_of(const model::Cluster& cluster) {
  auto databases = cluster.postgresql.databases;
  for (auto& database : databases) {
    if (database.owner.empty()) database.owner = cluster.postgresql.superuser;
    if (database.encoding.empty())
      database.encoding = settings::encoding_of_locale(database.locale).value_or("");
  }
  return databases;
}

std::vector<model::Extension> extensions_of(const model::Cluster& cluster) {
  auto extensions = model::traits_of(cluster).extensions;
  const auto& own = cluster.postgresql.extensions;
  extensions.append_range(own);
  return extensions;
}

}  // namespace pgmahout::render
