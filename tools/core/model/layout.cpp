#include "model/layout.hpp"

#include "model/stack.hpp"

namespace pgmahout::model {

namespace {

// Debian: package contents of postgresql-NN, pgpool2 and iputils-arping.
Layout debian(const std::string& major, const std::string& instance) {
  return {.postgresql_bin = "/usr/lib/postgresql/" + major + "/bin",
          .postgresql_conf = "/etc/postgresql/" + major + "/" + instance,
          .postgresql_service = "postgresql@" + major + "-" + instance,
          .postgresql_socket = "/var/run/postgresql",
          .postgres_home = "/var/lib/postgresql",
          .pgpool_conf = "/etc/pgpool2",
          .pgpool_service = "pgpool2",
          .pgpool_bin = "/usr/sbin",
          .pcp_bin = "/usr/sbin",
          .pgpool_pid_file = "/var/run/postgresql/pgpool.pid",
          .pgpool_log = "/var/log/postgresql",
          .pgpool_conf_group = "postgres",
          .ip_command = "/usr/bin/ip",
          .arping_command = "/usr/bin/arping",
          .pgbouncer_command = "/usr/sbin/pgbouncer",
          .ss_command = "/usr/bin/ss",
          .systemctl_command = "/usr/bin/systemctl"};
}

// EL: PGDG's postgresqlNN-server and pgpool.net's pgpool-II-pgNN.
Layout el(const std::string& major) {
  return {.postgresql_bin = "/usr/pgsql-" + major + "/bin",
          .postgresql_conf = "/etc/pgmahout/postgresql",
          .postgresql_service = "postgresql-" + major,
          .postgresql_socket = "/var/run/postgresql",
          .postgres_home = "/var/lib/pgsql",
          .pgpool_conf = "/etc/pgpool-II",
          .pgpool_service = "pgpool",
          .pgpool_bin = "/usr/bin",
          .pcp_bin = "/usr/bin",
          .pgpool_pid_file = "/var/run/pgpool/pgpool.pid",
          .pgpool_log = "/var/log/pgpool",
          .pgpool_conf_group = "postgres",
          .ip_command = "/usr/sbin/ip",
          .arping_command = "/usr/sbin/arping",
          .pgbouncer_command = "/usr/bin/pgbouncer",
          .ss_command = "/usr/sbin/ss",
          .systemctl_command = "/usr/bin/systemctl"};
}

void add_pgpool(Layout& layout) {
  layout.manager_service = layout.pgpool_service;
  layout.arbiter_service = layout.pgpool_service;
}

void add_patroni(Layout& layout) {
  layout.manager_service = kPatroniService;
  layout.postgresql_service = kPatroniService;
  layout.arbiter_service = kEtcdService;
}

// Prometheus would not fit into its memory.
void leave_out_for_witness(Layout& layout) {
  if (layout.manager_service == layout.postgresql_service) layout.manager_service.clear();
  for (auto* unit :
       {&layout.postgresql_service, &layout.archive_service, &layout.second_archive_service,
        &layout.backup_service, &layout.postgres_exporter_service, &layout.prometheus_service,
        &layout.alertmanager_service})
    unit->clear();
}

}  // namespace

Layout layout_of(const Cluster& cluster, const Node& node) {
  const std::string major = std::to_string(cluster.postgresql.version.major_number);
  Layout layout =
      node.os_family == OsFamily::debian ? debian(major, cluster.postgresql.instance) : el(major);
  constexpr PerStack kAddUnits{add_pgpool, add_patroni};
  kAddUnits.of(cluster.stack)(layout);
  if (const auto stack = traits_of(cluster);
      stack.arbiters.size() < cluster.nodes.size() && node.id >= std::ssize(stack.arbiters))
    layout.arbiter_service.clear();
  if (node.witness) leave_out_for_witness(layout);
  return layout;
}

std::string backup_options(const Layout& layout, const Backup& backup) {
  return layout.etc + "/pgbackrest" + backup.suffix() + ".conf";
}

std::string backup_locks(const Layout& layout, const Backup& backup) {
  return layout.state + "/pgbackrest" + backup.suffix();
}

std::string authorities_file(const Cluster& cluster, const Layout& layout) {
  return cluster.tls.mode == TlsMode::required ? layout.tls + kAuthoritiesFile : "";
}

}  // namespace pgmahout::model
