#include "node/act/pgpool/crowded_server.hpp"

#include "settings/derived.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kToCountSessions{2000};
constexpr const char* kIsCrowded =
    "SELECT count(*) + $1::int >= current_setting('max_connections')::int -"
    "                             current_setting('superuser_reserved_connections')::int"
    "  FROM pg_stat_activity WHERE backend_type = 'client backend'";

}  // namespace

// Pgpool-II closes its own connections before it calls failover, so these count as taken.
bool is_crowded(const Context& context, const model::Node& node) {
  const auto pooled = settings::pool_size(context.cluster) * context.cluster.pgpool.max_pool;
  const auto rows =
      ports::query(context.sql, superuser_at(context, node), {kIsCrowded, {std::to_string(pooled)}},
                   context.deadline.within(kToCountSessions));
  return rows && rows->rows.at(0).at(0) == "t";
}

}  // namespace pgmahout::act
