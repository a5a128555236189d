#include "model/stack.hpp"

#include <algorithm>

namespace pgmahout::model {

namespace {

StackTraits pgpool_traits(const Cluster& cluster) {
  const auto& pgpool = cluster.pgpool;
  // Pgpool-II before 4.7 logs in to template1 for online recovery, later to recovery_database.
  const bool recovers_in_template1 = pgpool.version < Version{4, 7, 0};
  return {.manager = "Pgpool-II",
          .arbiter = "watchdog",
          .arbiter_program = "pgpool",
          .package = "pgpool2",
          .branch = std::to_string(pgpool.version.major_number) + "." +
                    std::to_string(pgpool.version.minor_number),
          .failover_log = "pgpool2",
          .ports = {{"pgmahout_pgpool_port", pgpool.port, "pgpool", Callers::clients},
                    {"pgmahout_pcp_port", pgpool.pcp_port, "pgpool", Callers::own_node},
                    {"pgmahout_watchdog_port", pgpool.watchdog_port, "pgpool"},
                    {"pgmahout_heartbeat_port", pgpool.heartbeat_port, "pgpool", Callers::nodes,
                     "udp"}},
          .client_port = pgpool.port,
          .login_port = pgpool.port,
          .arbiters = cluster.nodes,
          .has_pools = true,
          .extensions = {{"pgpool_recovery", recovers_in_template1 ? "template1" : "postgres"}}};
}

// Four etcd members tolerate no more failures than three.
StackTraits patroni_traits(const Cluster& cluster) {
  const auto& patroni = cluster.patroni;
  const std::size_t members = cluster.nodes.size() >= 5 ? 5 : 3;
  return {.manager = "Patroni",
          .arbiter = "lease",
          .arbiter_program = "etcd",
          .package = "patroni",
          .branch = "4",
          .failover_log = "pgmahout-patroni",
          .ports = {{"pgmahout_patroni_port", patroni.port, "patroni"},
                    {"pgmahout_etcd_port", patroni.etcd_port, "etcd"},
                    {"pgmahout_etcd_peer_port", patroni.etcd_peer_port, "etcd"}},
          .client_port = cluster.proxy.write_port,
          .login_port = cluster.postgresql.port,
          .arbiters = std::span(cluster.nodes).first(std::min(members, cluster.nodes.size())),
          .fewest_nodes = 3,
          .runs_server = true};
}

}  // namespace

StackTraits traits_of(const Cluster& cluster) {
  constexpr PerStack kTraits{pgpool_traits, patroni_traits};
  return kTraits.of(cluster.stack)(cluster);
}

}  // namespace pgmahout::model
