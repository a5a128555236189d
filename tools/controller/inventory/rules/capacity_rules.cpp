#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "controller/inventory/rules/rule_tables.hpp"
#include "model/lower_case.hpp"
#include "model/parse.hpp"
#include "model/stack.hpp"
#include "settings/derived.hpp"

namespace pgmahout::inventory::rules {

namespace {

constexpr std::array<std::string_view, 6> kConnections{
    "pgmahout_max_connections",     "pgmahout_num_init_children", "pgmahout_max_pool",
    "pgmahout_postgresql_settings", "pgmahout_pgpool_settings",   "pgmahout_node_id"};
constexpr std::array<std::string_view, 4> kPoolerRoom{
    "pgmahout_pgbouncer_pool_size", "pgmahout_pgbouncer", "pgmahout_max_connections",
    "pgmahout_databases"};
constexpr std::array<std::string_view, 2> kSenders{"pgmahout_max_wal_senders",
                                                   "pgmahout_postgresql_settings"};
constexpr std::array<std::string_view, 2> kSlots{"pgmahout_max_replication_slots",
                                                 "pgmahout_postgresql_settings"};

// PostgreSQL's own default of superuser_reserved_connections.
constexpr std::int64_t kReservedForSuperuser = 3;

// The user's value of the parameter, or `otherwise`.
std::int64_t effective(const model::Parameters& given, const std::string& name,
                       std::int64_t otherwise) {
  const auto parameters = model::with_lower_case_names(given);
  const auto found = parameters.find(name);
  if (found == parameters.end()) return otherwise;
  return model::parse_number<std::int64_t>(found->second).value_or(otherwise);
}

// With the user's own values of Pgpool-II's parameters.
model::Cluster with_given_pools(model::Cluster cluster) {
  cluster.pgpool.num_init_children = static_cast<int>(effective(
      cluster.pgpool.settings, "num_init_children", settings::num_init_children(cluster)));
  cluster.pgpool.max_pool =
      static_cast<int>(effective(cluster.pgpool.settings, "max_pool", cluster.pgpool.max_pool));
  return cluster;
}

std::int64_t connection_limit(const model::Cluster& cluster) {
  return effective(cluster.postgresql.settings, "max_connections",
                   settings::max_connections(cluster));
}

std::int64_t reserved_connections(const model::Cluster& cluster) {
  const auto& own = cluster.postgresql.settings;
  return effective(own, "superuser_reserved_connections", kReservedForSuperuser) +
         effective(own, "reserved_connections", 0);
}

void room_for_pooler(const RuleContext& context) {
  const auto& cluster = context.cluster();
  const std::int64_t pooled = settings::pooler_connections(cluster);
  const std::int64_t others = model::traits_of(cluster).has_pools
                                  ? settings::pool_connections(with_given_pools(cluster))
                                  : 0;
  const std::int64_t room = connection_limit(cluster) - reserved_connections(cluster) - others;
  if (pooled > std::max<std::int64_t>(room, 0))
    context.refuse(
        fmt::format("PgBouncer may open {} connections, and max_connections leaves it {}", pooled,
                    std::max<std::int64_t>(room, 0)),
        "remove or raise pgmahout_max_connections, or lower pgmahout_pgbouncer_pool_size");
}

void databases_multiply_sessions(const RuleContext& context) {
  auto shared = context.cluster();
  shared.pooler.shares_sessions = true;
  const int now = settings::max_connections(context.cluster());
  const int then = settings::derived_max_connections(shared);
  if (now == settings::derived_max_connections(context.cluster()) && now > 2 * then)
    context.warn(fmt::format(
        "a pool for each database raises max_connections to {}; with PgBouncer 1.24 and "
        "pgmahout_pgbouncer_shares_sessions it would be {}, after a restart of the servers",
        now, then));
}

void enough_connections(const RuleContext& context) {
  const model::Cluster cluster = with_given_pools(context.cluster());
  const std::int64_t limit = connection_limit(context.cluster());
  const std::int64_t reserved = reserved_connections(cluster);
  const std::int64_t needed = settings::pool_connections(cluster);
  if (needed <= limit - reserved) return;
  context.refuse(
      fmt::format("{} nodes x {} (num_init_children) x {} (max_pool) = {} connections do not fit "
                  "into {} (max_connections) - {} (reserved)",
                  cluster.nodes.size(), cluster.pgpool.num_init_children, cluster.pgpool.max_pool,
                  needed, limit, reserved),
      fmt::format("remove pgmahout_max_connections, raise it to {}, or reduce the pools",
                  settings::derived_max_connections(cluster)));
}

void enough_senders(const RuleContext& context) {
  const auto& postgresql = context.cluster().postgresql;
  const std::int64_t limit =
      effective(postgresql.settings, "max_wal_senders", postgresql.max_wal_senders);
  const auto needed = 2 * (static_cast<std::int64_t>(context.cluster().nodes.size()) - 1);
  if (limit < needed)
    context.refuse(fmt::format("{} are too few: {} standbys that are cloned at the same time take "
                               "two each",
                               limit, needed / 2),
                   fmt::format("raise it to {} or more", needed));
}

void enough_slots(const RuleContext& context) {
  const auto& postgresql = context.cluster().postgresql;
  const std::int64_t limit =
      effective(postgresql.settings, "max_replication_slots", postgresql.max_replication_slots);
  const auto needed = static_cast<std::int64_t>(context.cluster().nodes.size()) - 1;
  if (limit < needed)
    context.refuse(
        fmt::format("{} are too few: the primary holds a slot for each of {} other nodes", limit,
                    needed),
        fmt::format("raise it to {} or more", needed));
}

constexpr std::array<Rule, 5> kCapacityRules{{
    {"enough-connections",
     "nodes x num_init_children x max_pool fits into max_connections minus the reserved "
     "connections. Otherwise full pools lock out the health checks, and a busy primary looks dead.",
     kConnections, enough_connections, model::Stack::pgpool},
    {"room-for-pooler",
     "PgBouncer's pools for the inventory's databases fit into max_connections too.", kPoolerRoom,
     room_for_pooler},
    {"databases-multiply-sessions",
     "Warns if PgBouncer's pools for many databases more than double max_connections.", kPoolerRoom,
     databases_multiply_sessions},
    {"enough-senders",
     "max_wal_senders is at least twice the number of standbys, enough to clone all at once.",
     kSenders, enough_senders},
    {"enough-slots", "max_replication_slots is at least the number of standbys.", kSlots,
     enough_slots},
}};

}  // namespace

std::span<const Rule> capacity_rules() { return kCapacityRules; }

}  // namespace pgmahout::inventory::rules
