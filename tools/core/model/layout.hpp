#pragma once

#include <string>
#include <vector>

#include "model/cluster.hpp"

namespace pgmahout::model {

/// Where things are on a node: what packaging decides. Debian's postgresql-common keeps the
/// configuration outside the data directory; elsewhere we do the same with a directory of our own,
/// because pg_rewind and pg_basebackup copy whatever lies in the data directory.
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
  std::string pgpool_log;                            ///< directory of logs and of pgpool_status
  std::string pgpool_conf_group;                     ///< group that may read pgpool's files
  std::string libexec = "/usr/libexec/pgmahout";     ///< our executables
  std::string etc = "/etc/pgmahout";                 ///< our configuration on the node
  std::string tls = "/etc/pgmahout/tls";             ///< directory of the certificates below
  std::string state = "/var/lib/pgmahout";           ///< what the node must know after a crash
  std::string guard_service = "pgmahout-guard";      ///< systemd unit without ".service"
  std::string heal_service = "pgmahout-heal";        ///< the same
  std::string proxy_service = "pgmahout-proxy";      ///< the same, of HAProxy
  std::string archive_service = "pgmahout-archive";  ///< the same, of WAL for the backups
  std::string backup_service = "pgmahout-backup";    ///< the same, and of its timer
  std::string metrics_service = "pgmahout-metrics";  ///< the same, of what the node tells of itself
  std::string metrics_directory = "/run/pgmahout-metrics";       ///< in memory, where that stands
  std::string node_exporter_service = "pgmahout-node-exporter";  ///< as above
  std::string postgres_exporter_service = "pgmahout-postgres-exporter";  ///< the same
  std::string prometheus_service = "pgmahout-prometheus";                ///< the same
  std::string alertmanager_service = "pgmahout-alertmanager";            ///< the same
  std::string network_conf = "/etc/sysctl.d/61-pgmahout-network.conf";   ///< for the kernel
  std::string linger = "/var/lib/systemd/linger/postgres";  ///< there: the user's services stay
  std::string internal_ports = "/etc/pgmahout/internal_ports.nft";  ///< rules that close them
  std::string ip_command;                                           ///< absolute path of ip(8)
  std::string arping_command;                                       ///< absolute path of arping(8)
  std::string ss_command;                                           ///< absolute path of ss(8)
  std::string systemctl_command;  ///< absolute path of systemctl(1)
  std::string
      arbiter_service;  ///< the unit that takes part in the quorum; empty: none on this node
};

/// What pgBackRest is told on the node, secrets in it.
[[nodiscard]] std::string backup_options(const Layout& layout);

/// What prints the rules that close the internal ports, where they are loaded; for root only.
[[nodiscard]] inline std::vector<std::string> show_internal_rules() {
  return {"/usr/sbin/nft", "list", "table", "inet", "pgmahout"};
}

/// The certificates of those whose servers are trusted, and each server's own with its key.
inline constexpr const char* kAuthoritiesFile = "/ca.crt";
inline constexpr const char* kPostgresqlCertificateFile = "/postgresql.pem";
inline constexpr const char* kPgpoolCertificateFile = "/pgpool.pem";

/// The authority of the connections between etcd, Patroni and our tools, and the node's
/// certificate.
inline constexpr const char* kMembersAuthorityFile = "/members.crt";
inline constexpr const char* kMemberCertificateFile = "/member.pem";

inline constexpr const char* kPatroniService = "pgmahout-patroni";
inline constexpr const char* kEtcdService = "pgmahout-etcd";

/// The authorities that must have signed a server before one logs in there; empty: nobody is
/// verified.
[[nodiscard]] std::string authorities_file(const Cluster& cluster, const Layout& layout);

/// The layout of that node under that cluster's versions.
[[nodiscard]] Layout layout_of(const Cluster& cluster, const Node& node);

}  // namespace pgmahout::model
