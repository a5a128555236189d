#include "settings/derived.hpp"

#include <fmt/format.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "model/lower_case.hpp"
#include "model/parse.hpp"
#include "model/stack.hpp"
#include "settings/disk_limits.hpp"
#include "settings/parameter_facts.hpp"
#include "settings/parameter_value.hpp"

namespace pgmahout::settings {

namespace {

// The user's value of the parameter, or `otherwise`.
std::int64_t number_of(const model::Pgpool& pgpool, const std::string& name,
                       std::int64_t otherwise) {
  const auto found = pgpool.settings.find(name);
  if (found == pgpool.settings.end()) return otherwise;
  return model::leading_number<std::int64_t>(found->second).value_or(otherwise);
}

// PgBouncer may open so many for a database beyond its pool, to look passwords up.
constexpr std::int64_t kLookupSessions = 2;

// Keeps max_connections, which needs a restart, constant for three to five nodes.
constexpr std::size_t kRoomForNodes = 5;

// Connections for users and tools, beside the pools.
constexpr std::int64_t kSpare = 20;

std::int64_t pools(const model::Cluster& cluster, std::size_t nodes) {
  return static_cast<std::int64_t>(nodes) * num_init_children(cluster) * cluster.pgpool.max_pool;
}

// The connections that one Pgpool-II may pool. With the pools of five nodes, the smallest host of
// each step has 4 to 5 MiB for each of max_connections. The steps lie between the usual sizes of
// machines, because crossing one restarts the servers. A node of unknown size does not count.
std::int64_t pooled_by_memory(const model::Cluster& cluster) {
  constexpr std::int64_t kGibibyte = 1024;
  std::int64_t smallest = 0;
  for (const auto& node : cluster.servers())
    if (node.memory_mb > 0 && (smallest == 0 || node.memory_mb < smallest))
      smallest = node.memory_mb;
  if (smallest >= 6 * kGibibyte) return 256;
  return smallest >= 3 * kGibibyte ? 128 : 64;
}

// One for each node and each database of the inventory. Shared sessions count by roles, of which
// few are busy at once.
std::int64_t pooler_pools(const model::Cluster& cluster) {
  constexpr std::int64_t kMostBusyRoles = 4;
  const auto& postgresql = cluster.postgresql;
  const auto pools = cluster.pooler.shares_sessions
                         ? std::min<std::int64_t>(kMostBusyRoles, std::ssize(postgresql.users))
                         : std::ssize(postgresql.databases);
  return std::ssize(cluster.nodes) * std::max<std::int64_t>(1, pools);
}

// Of all nodes.
std::int64_t lookup_sessions(const model::Cluster& cluster) {
  return cluster.pooler.shares_sessions ? std::ssize(cluster.nodes) * kSharedLookupSessions
                                        : pooler_pools(cluster) * kLookupSessions;
}

std::int64_t beside_pooler(const model::Cluster& cluster) {
  return model::traits_of(cluster).has_pools
             ? std::ssize(cluster.nodes) * pool_size(cluster) *
                   number_of(cluster.pgpool, "max_pool", cluster.pgpool.max_pool)
             : 0;
}

// The connections of all pools together, if PgBouncer's are as small as is still useful.
std::int64_t least_with_pooler(const model::Cluster& cluster) {
  constexpr std::int64_t kSmallestPool = 8;
  if (!cluster.pooler.wanted) return 0;
  const std::int64_t size = cluster.pooler.pool_size > 0 ? cluster.pooler.pool_size : kSmallestPool;
  return beside_pooler(cluster) + pooler_pools(cluster) * size + lookup_sessions(cluster);
}

// A different secret for each purpose; none of them reveals the key.
model::Secret derived_secret(const model::Cluster& cluster, std::string_view purpose) {
  constexpr std::size_t kDigits = 32;
  const std::string& key = cluster.pgpool.password_key.reveal();
  std::array<unsigned char, EVP_MAX_MD_SIZE> code{};
  unsigned int length = 0;
  if (HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()),
           reinterpret_cast<const unsigned char*>(purpose.data()), purpose.size(), code.data(),
           &length) == nullptr)
    return {};  // an empty one is refused
  std::string text;
  for (std::size_t at = 0; text.size() < kDigits; ++at) text += fmt::format("{:02x}", code.at(at));
  return model::Secret(text);
}

// A stolen node has the key, which stays. The superuser's new password makes these new too.
model::Secret role_password(const model::Cluster& cluster, const std::string& owner) {
  return derived_secret(cluster, "pgmahout: the password of " + owner + " beside " +
                                     cluster.postgresql.superuser_password.reveal());
}

}  // namespace

int num_init_children(const model::Cluster& cluster) {
  constexpr std::int64_t kLeast = 32;
  if (cluster.pgpool.num_init_children > 0) return cluster.pgpool.num_init_children;
  std::int64_t pooled = pooled_by_memory(cluster);
  const auto nodes = static_cast<std::int64_t>(cluster.nodes.size());
  if (const int given = cluster.postgresql.max_connections; given > 0 && nodes > 0)
    pooled = std::min(pooled, (given - kSpare) / nodes / (cluster.pooler.wanted ? 2 : 1));
  return static_cast<int>(std::max(pooled / std::max(cluster.pgpool.max_pool, 1), kLeast));
}

int max_connections(const model::Cluster& cluster) {
  const int given = cluster.postgresql.max_connections;
  return given > 0 ? given : derived_max_connections(cluster);
}

int reserved_for_superusers(const model::Cluster& cluster) {
  return std::clamp(max_connections(cluster) / 10, 3, 10);
}

// Each child takes 2 MB.
int num_init_children(const model::Cluster& cluster, const model::Node& node) {
  constexpr int kOnWitness = 32;
  const int children = num_init_children(cluster);
  return node.witness ? std::min(children, kOnWitness) : children;
}

std::int64_t pool_size(const model::Cluster& cluster, const model::Node& node) {
  return number_of(cluster.pgpool, "num_init_children", num_init_children(cluster, node));
}

std::int64_t pool_size(const model::Cluster& cluster) {
  return number_of(cluster.pgpool, "num_init_children", num_init_children(cluster));
}

std::int64_t reserved_sessions(const model::Cluster& cluster) {
  return number_of(cluster.pgpool, "reserved_connections", 1);
}

std::int64_t pool_connections(const model::Cluster& cluster) {
  return pools(cluster, cluster.nodes.size());
}

std::int64_t pooler_pool_size(const model::Cluster& cluster) {
  constexpr std::int64_t kLargestPool = 50;
  if (cluster.pooler.pool_size > 0) return cluster.pooler.pool_size;
  const std::int64_t room =
      max_connections(cluster) - kSpare - beside_pooler(cluster) - lookup_sessions(cluster);
  return std::clamp<std::int64_t>(room / std::max<std::int64_t>(1, pooler_pools(cluster)), 1,
                                  kLargestPool);
}

std::int64_t pooler_connections(const model::Cluster& cluster) {
  if (!cluster.pooler.wanted) return 0;
  return pooler_pools(cluster) * pooler_pool_size(cluster) + lookup_sessions(cluster);
}

std::int64_t pooler_sessions_of_role(const model::Cluster& cluster) {
  const auto size = pooler_pool_size(cluster);
  if (cluster.pooler.shares_sessions) return size;
  return std::max(
      size, max_connections(cluster) - kSpare - beside_pooler(cluster) - lookup_sessions(cluster));
}

int derived_max_connections(const model::Cluster& cluster) {
  constexpr std::int64_t kStep = 50;
  constexpr std::int64_t kLeast = 100;
  // The most that PostgreSQL accepts.
  constexpr std::int64_t kMost = 262143;
  const std::int64_t needed =
      std::max(pools(cluster, std::max(cluster.nodes.size(), kRoomForNodes)),
               least_with_pooler(cluster)) +
      kSpare;
  const std::int64_t rounded = (needed + kStep - 1) / kStep * kStep;
  return static_cast<int>(std::clamp(rounded, kLeast, kMost));
}

WrittenSize given_size(const model::Cluster& cluster, const std::string& parameter,
                       double default_megabytes) {
  const auto* facts = postgresql_facts(parameter, cluster.postgresql.version.major_number);
  for (const auto& [name, value] : cluster.postgresql.settings)
    if (facts != nullptr && model::lower_case(name) == parameter)
      return {name, read_number(*facts, value).value_or(0) / (facts->unit == "8kB" ? 128 : 1)};
  return {"", default_megabytes};
}

model::Secret derived_pcp_password(const model::Cluster& cluster) {
  return derived_secret(cluster, "pgmahout: the password of the PCP user");
}

model::Secret derived_backup_passphrase(const model::Cluster& cluster) {
  return derived_secret(cluster, "pgmahout: the passphrase of the backups");
}

model::Secret derived_authority_seed(const model::Cluster& cluster) {
  return derived_secret(cluster, "pgmahout: the servers' authority");
}

model::Secret derived_page_password(const model::Cluster& cluster) {
  return role_password(cluster, "the status page");
}

model::Secret derived_page_seed(const model::Cluster& cluster, const std::string& purpose) {
  return role_password(cluster, "the status page's " + purpose);
}

model::Secret derived_member_seed(const model::Cluster& cluster, const model::Node* node) {
  return derived_secret(
      cluster, node == nullptr ? "pgmahout: the members' authority"
                               : "pgmahout: the member " + node->name + " at " + node->address);
}

model::Secret derived_pooler_password(const model::Cluster& cluster) {
  return role_password(cluster, "PgBouncer");
}

model::Secret derived_replica_password(const model::Cluster& cluster) {
  return role_password(cluster, "the replica in Kubernetes");
}

std::string wal_kept_for_replica(const model::Cluster& cluster) {
  const auto for_slots = slot_wal_limit(cluster);
  return for_slots == "-1" ? model::Postgresql{}.max_slot_wal_keep_size : for_slots;
}

model::Secret derived_node_password(const model::Cluster& cluster) {
  return role_password(cluster, "the nodes");
}

}  // namespace pgmahout::settings
