#include "model/services.hpp"

#include <array>

namespace pgmahout::model {

namespace {

using ServicePorts = std::vector<ServicePort>;

struct ServiceRow {
  std::string Layout::* unit;
  bool (*is_wanted)(const Cluster&) = nullptr;  ///< null: always
  ServicePorts (*ports)(const Cluster&) = nullptr;

  [[nodiscard]] bool runs_in(const Cluster& cluster) const {
    return is_wanted == nullptr || is_wanted(cluster);
  }
};

bool has_proxy(const Cluster& cluster) { return cluster.proxy.wanted; }
bool has_pooler(const Cluster& cluster) { return cluster.pooler.wanted; }
bool has_backups(const Cluster& cluster) { return cluster.backup.wanted(); }
bool has_second_repository(const Cluster& cluster) {
  return !cluster.second_repository.target.empty();
}
bool has_exporters(const Cluster& cluster) { return cluster.monitoring.wanted(); }
bool has_prometheus(const Cluster& cluster) { return cluster.monitoring.has_prometheus(); }

ServicePorts postgresql_ports(const Cluster& cluster) {
  return {{"pgmahout_postgresql_port", cluster.postgresql.port, "postgres", Callers::clients}};
}

ServicePorts manager_ports(const Cluster& cluster) { return traits_of(cluster).ports; }

ServicePorts proxy_ports(const Cluster& cluster) {
  const Proxy& proxy = cluster.proxy;
  return {{"pgmahout_write_port", proxy.write_port, "haproxy", Callers::clients},
          {"pgmahout_read_port", proxy.read_port, "haproxy", Callers::clients},
          {"pgmahout_handover_port", proxy.handover_port, "haproxy"},
          {"pgmahout_read_handover_port", proxy.read_handover_port, "haproxy"},
          {"pgmahout_stats_port", proxy.statistics_port, "haproxy", Callers::clients},
          {"pgmahout_health_port", proxy.health_port, "guard"}};
}

ServicePorts pooler_ports(const Cluster& cluster) {
  return {{"pgmahout_pgbouncer_port", cluster.pooler.port, "pgbouncer", Callers::clients}};
}

ServicePorts node_exporter_ports(const Cluster& cluster) {
  return {{"pgmahout_node_exporter_port", cluster.monitoring.node_exporter_port, "prometheus",
           Callers::monitoring}};
}

ServicePorts postgres_exporter_ports(const Cluster& cluster) {
  return {{"pgmahout_postgres_exporter_port", cluster.monitoring.postgres_exporter_port,
           "prometheus", Callers::monitoring}};
}

ServicePorts prometheus_ports(const Cluster& cluster) {
  return {{"pgmahout_prometheus_port", cluster.monitoring.prometheus_port, "prometheus",
           Callers::clients}};
}

ServicePorts alertmanager_ports(const Cluster& cluster) {
  const Monitoring& monitoring = cluster.monitoring;
  return {{"pgmahout_alertmanager_port", monitoring.alertmanager_port, "prometheus",
           Callers::monitoring},
          {"pgmahout_alertmanager_peer_port", monitoring.alertmanager_peer_port, "prometheus"},
          {"pgmahout_alertmanager_peer_port", monitoring.alertmanager_peer_port, "prometheus",
           Callers::nodes, "udp"}};
}

constexpr std::array kServices{
    ServiceRow{&Layout::postgresql_service, nullptr, postgresql_ports},
    ServiceRow{&Layout::arbiter_service, nullptr, manager_ports},
    ServiceRow{&Layout::guard_service},
    ServiceRow{&Layout::heal_service},
    ServiceRow{&Layout::proxy_service, has_proxy, proxy_ports},
    ServiceRow{&Layout::pooler_service, has_pooler, pooler_ports},
    ServiceRow{&Layout::archive_service, has_backups},
    ServiceRow{&Layout::second_archive_service, has_second_repository},
    ServiceRow{&Layout::metrics_service, has_exporters},
    ServiceRow{&Layout::node_exporter_service, has_exporters, node_exporter_ports},
    ServiceRow{&Layout::postgres_exporter_service, has_exporters, postgres_exporter_ports},
    ServiceRow{&Layout::prometheus_service, has_prometheus, prometheus_ports},
    ServiceRow{&Layout::alertmanager_service, has_prometheus, alertmanager_ports},
};

std::vector<std::string> units_where(const Layout& layout, const auto& is_chosen) {
  std::vector<std::string> units;
  for (const auto& service : kServices)
    if (is_chosen(service) && !(layout.*service.unit).empty())
      units.push_back(layout.*service.unit);
  return units;
}

}  // namespace

std::vector<ServicePort> ports_of(const Cluster& cluster) {
  ServicePorts all;
  for (const auto& service : kServices)
    if (service.ports != nullptr && service.runs_in(cluster))
      for (const auto& port : service.ports(cluster)) all.push_back(port);
  return all;
}

std::vector<std::string> failover_units(const Layout& layout) {
  return units_where(layout,
                     [](const ServiceRow& service) { return service.is_wanted == nullptr; });
}

std::vector<std::string> wanted_units(const Cluster& cluster, const Layout& layout) {
  return units_where(layout, [&](const ServiceRow& service) { return service.runs_in(cluster); });
}

std::vector<std::string> all_units(const Layout& layout) {
  return units_where(layout, [](const ServiceRow& /*service*/) { return true; });
}

}  // namespace pgmahout::model
