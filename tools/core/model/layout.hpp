#pragma once

#include <string>
#include <vector>

#include "model/cluster.hpp"

namespace pgmahout::model {

/// Paths and unit names on a node, which depend on the packaging. Debian's postgresql-common keeps
/// the configuration outside the data directory. Elsewhere we do the same with our own directory,
/// because pg_rewind and pg_basebackup copy everything in the data directory. A unit's name is
/// empty if the node does not run it.
struct Layout {
  std::string postgresql_bin;      ///< directory of postgres, pg_basebackup, pg_rewind
  std::string postgresql_conf;     ///< directory of postgresql.conf and pg_hba.conf
  std::string postgresql_service;  ///< systemd unit without ".service"
  std::string postgresql_socket;   ///< directory of the Unix-domain socket
  std::string postgres_home;       ///< home of the OS user postgres: .pgpass, .ssh
  std::string pgpool_conf;         ///< directory of pgpool.conf
  std::string pgpool_service;      ///< systemd unit without ".service"
  std::string pgpool_bin;          ///< directory of pgpool itself
  std::string pcp_bin;             ///< directory of pcp_attach_node and friends
  std::string pgpool_pid_file;
  std::string pgpool_log;                              ///< directory of logs and of pgpool_status
  std::string pgpool_conf_group;                       ///< group that may read pgpool's files
  std::string libexec = "/usr/libexec/pgmahout";       ///< our executables
  std::string etc = "/etc/pgmahout";                   ///< our configuration on the node
  std::string tls = "/etc/pgmahout/tls";               ///< directory of the certificates below
  std::string state = "/var/lib/pgmahout";             ///< state that must survive a crash
  std::string kept_wal = "/var/lib/pgmahout/witness";  ///< the WAL of a witness
  std::string guard_service = "pgmahout-guard";        ///< systemd unit without ".service"
  std::string heal_service = "pgmahout-heal";          ///< unit of automatic repair
  std::string proxy_service = "pgmahout-proxy";        ///< unit of HAProxy
  std::string pooler_service = "pgmahout-pooler";      ///< unit of PgBouncer
  std::string pooler_socket = "/run/pgmahout-pooler";  ///< directory of its console's socket
  std::string archive_service = "pgmahout-archive";    ///< unit that pushes WAL to the repository
  std::string second_archive_service = "pgmahout-archive-second";
  std::string backup_service = "pgmahout-backup";           ///< unit and timer of backups
  std::string metrics_service = "pgmahout-metrics";         ///< unit that writes the node's metrics
  std::string metrics_directory = "/run/pgmahout-metrics";  ///< their files, in memory
  std::string node_exporter_service = "pgmahout-node-exporter";
  std::string postgres_exporter_service = "pgmahout-postgres-exporter";
  std::string prometheus_service = "pgmahout-prometheus";
  std::string alertmanager_service = "pgmahout-alertmanager";
  std::string network_conf = "/etc/sysctl.d/61-pgmahout-network.conf";  ///< for the kernel
  std::string linger = "/var/lib/systemd/linger/postgres";  ///< keeps the user's services running
  std::string internal_ports = "/etc/pgmahout/internal_ports.nft";  ///< firewall rules
  std::string ip_command;                                           ///< absolute path of ip(8)
  std::string arping_command;                                       ///< absolute path of arping(8)
  std::string pgbouncer_command;  ///< absolute path of pgbouncer(1)
  std::string ss_command;         ///< absolute path of ss(8)
  std::string systemctl_command;  ///< absolute path of systemctl(1)
  std::string
      arbiter_service;  ///< the unit that takes part in the quorum; empty: none on this node
  std::string manager_service;  ///< the cluster manager's unit; it may be one of the others too
};

/// The path of pgBackRest's configuration on the node. The file contains secrets.
[[nodiscard]] std::string backup_options(const Layout& layout, const Backup& backup);

/// The directory of its locks and drafts.
[[nodiscard]] std::string backup_locks(const Layout& layout, const Backup& backup);

/// The command that prints the loaded firewall rules for the internal ports. It needs root.
[[nodiscard]] inline std::vector<std::string> show_internal_rules() {
  return {"/usr/sbin/nft", "list", "table", "inet", "pgmahout"};
}

/// The trusted CA certificates, and each server's certificate with its key.
inline constexpr const char* kAuthoritiesFile = "/ca.crt";
inline constexpr const char* kOtherSiteAuthoritiesFile = "/other_site_ca.crt";
inline constexpr const char* kPostgresqlCertificateFile = "/postgresql.pem";
inline constexpr const char* kPgpoolCertificateFile = "/pgpool.pem";

/// The CA and the node's certificate for connections between etcd, Patroni and our tools.
inline constexpr const char* kMembersAuthorityFile = "/members.crt";
inline constexpr const char* kMemberCertificateFile = "/member.pem";

/// While this note lasts, a primary that has ended is replaced, whatever pgmahout_restart says.
inline constexpr const char* kStepsDownNote = ".pgmahout-steps-down";
/// A standby stays down while this note lasts, so that the primary can start.
inline constexpr const char* kMakesWayNote = ".pgmahout-makes-way";

inline constexpr const char* kPatroniService = "pgmahout-patroni";
inline constexpr const char* kEtcdService = "pgmahout-etcd";

/// The CA file with which servers are verified before a login; empty: they are not verified.
[[nodiscard]] std::string authorities_file(const Cluster& cluster, const Layout& layout);

/// The layout of that node under that cluster's versions.
[[nodiscard]] Layout layout_of(const Cluster& cluster, const Node& node);

}  // namespace pgmahout::model
