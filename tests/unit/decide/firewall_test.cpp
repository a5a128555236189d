#include "controller/decide/firewall.hpp"

#include <doctest/doctest.h>

#include "controller/observe/role_facts.hpp"
#include "model/description.hpp"
#include "render/sample_cluster.hpp"

using namespace pgmahout;

namespace {

using PortNumbers = decide::FirewallPorts::Numbers;

model::Cluster cluster_of_stack(model::Stack stack) {
  auto cluster = test::sample_cluster();
  cluster.stack = stack;
  return cluster;
}

// The ports for this inventory, on a node where an earlier run left that description.
decide::FirewallPorts ports_after(const model::Cluster& deployed, const model::Cluster& wanted) {
  const nlohmann::json probe{{"data", {{"state", "cluster"}}},
                             {"deployed", model::to_json(deployed)}};
  const nlohmann::json node{{"name", "p1"}, {"value", probe}};
  return decide::firewall_ports(
      {.cluster = wanted, .nodes = observe::probed_nodes(nlohmann::json::array({node}))});
}

}  // namespace

TEST_CASE("the firewall opens Pgpool-II to clients, and keeps its other ports to the nodes") {
  const auto ports = decide::firewall_ports({.cluster = cluster_of_stack(model::Stack::pgpool)});
  CHECK(ports.tcp == PortNumbers{5432, 9999, 9000});
  CHECK(ports.udp == PortNumbers{9694});
  CHECK(ports.internal_tcp == PortNumbers{9898, 9000});
  CHECK(ports.internal_udp == PortNumbers{9694});
  CHECK(ports.watched_tcp.empty());
}

TEST_CASE("the firewall knows the ports of Patroni, HAProxy and the monitoring") {
  auto cluster = cluster_of_stack(model::Stack::patroni);
  cluster.proxy.wanted = true;
  cluster.monitoring.kind = model::Monitors::exporters;
  CHECK(decide::firewall_ports({.cluster = cluster}).watched_tcp == PortNumbers{9100, 9187});
  cluster.monitoring.kind = model::Monitors::prometheus;
  const auto ports = decide::firewall_ports({.cluster = cluster});
  CHECK(ports.tcp ==
        PortNumbers{5432, 8009, 2379, 2380, 5000, 5001, 5002, 5003, 8404, 8008, 9090, 9094});
  CHECK(ports.internal_tcp == PortNumbers{8009, 2379, 2380, 5002, 5003, 8008, 9094});
  CHECK(ports.watched_tcp == PortNumbers{9100, 9187, 9090, 9093});
  CHECK(ports.udp == PortNumbers{9094});
  CHECK(ports.internal_udp == PortNumbers{9094});
  CHECK(ports.proxy_tcp == PortNumbers{5000, 5001, 8404});
}

TEST_CASE("a conversion keeps the ports that the old stack really uses") {
  auto pgpool = cluster_of_stack(model::Stack::pgpool);
  auto patroni = cluster_of_stack(model::Stack::patroni);
  auto own_pgpool = pgpool;
  own_pgpool.pgpool.watchdog_port = 9001;
  own_pgpool.pgpool.heartbeat_port = 9695;
  auto own_patroni = patroni;
  own_patroni.patroni.etcd_port = 2479;
  CHECK(ports_after(own_pgpool, patroni).tcp == PortNumbers{5432, 8009, 2379, 2380, 9999, 9001});
  CHECK(ports_after(own_pgpool, patroni).udp == PortNumbers{9695});
  CHECK(ports_after(own_patroni, pgpool).internal_tcp == PortNumbers{9898, 9000, 8009, 2479, 2380});
  CHECK(ports_after(own_pgpool, pgpool).tcp == PortNumbers{5432, 9999, 9000});
}
