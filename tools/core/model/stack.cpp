#include "model/stack.hpp"

#include <algorithm>

namespace pgmahout::model {

namespace {

StackTraits pgpool_traits(const Cluster& cluster) {
  const auto& pgpool = cluster.pgpool;
  return {.manager = "Pgpool-II",
          .arbiter = "watchdog",
          .vip_service = "pgpool2",
          .failover_log = "pgpool2",
          .ports = {{"pgmahout_pgpool_port", pgpool.port, "pgpool"},
                    {"pgmahout_pcp_port", pgpool.pcp_port, "pgpool"},
                    {"pgmahout_watchdog_port", pgpool.watchdog_port, "pgpool"},
                    {"pgmahout_heartbeat_port", pgpool.heartbeat_port, "pgpool", "udp"}},
          .client_port = pgpool.port,
          .login_port = pgpool.port,
          .arbiters = cluster.nodes};
}

// Four etcd members tolerate no more failures than three.
StackTraits patroni_traits(const Cluster& cluster) {
  const auto& patroni = cluster.patroni;
  const std::size_t members = cluster.nodes.size() >= 5 ? 5 : 3;
  return {.manager = "Patroni",
          .arbiter = "lease",
          .vip_service = "pgmahout-guard",
          .failover_log = "pgmahout-patroni",
          .ports = {{"pgmahout_patroni_port", patroni.port, "patroni"},
                    {"pgmahout_etcd_port", patroni.etcd_port, "etcd"},
                    {"pgmahout_etcd_peer_port", patroni.etcd_peer_port, "etcd"}},
          .client_port = cluster.proxy.write_port,
          .login_port = cluster.postgresql.port,
          .arbiters = std::span(cluster.nodes).first(std::min(members, cluster.nodes.size())),
          .runs_server = true};
}

}  // namespace

StackTraits traits_of(const Cluster& cluster) {
  return cluster.stack == Stack::patroni ? patroni_traits(cluster) : pgpool_traits(cluster);
}

}  // namespace pgmahout::model
