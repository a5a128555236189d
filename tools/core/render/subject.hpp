#pragma once

#include <string>
#include <vector>

#include "model/cluster.hpp"
#include "model/error.hpp"
#include "model/layout.hpp"
#include "model/stack.hpp"
#include "render/render.hpp"

// The builders, each of which renders the files of one topic, and their shared helpers.
namespace pgmahout::render {

/// The node that files are rendered for.
struct Subject {
  const model::Cluster& cluster;
  const model::Node& node;
  const model::Layout& layout;
};

/// A builder's result.
using Files = model::Result<std::vector<RenderedFile>>;

/// Where the rendered helper scripts are on the node.
[[nodiscard]] std::string archive_script(const model::Layout& layout);
[[nodiscard]] std::string restore_script(const model::Layout& layout);

/// True for an IPv6 address or network.
[[nodiscard]] bool is_ipv6(const std::string& address);

/// "10.0.0.1:9100", "[fd00::1]:9100"
[[nodiscard]] std::string place(const std::string& address, std::uint16_t port);

/// The address with /32 or /128.
[[nodiscard]] std::string host_network(const std::string& address);

/// The device that carries the VIP on the subject's node, or why it is not known. Empty without a
/// VIP.
[[nodiscard]] model::Result<std::string> vip_interface(const Subject& subject);

/// postgresql.conf
[[nodiscard]] Files postgresql_conf(const Subject& subject);
/// pg_hba.conf and pg_ident.conf
[[nodiscard]] Files pg_hba(const Subject& subject);
/// Debian's start.conf, environment and pg_ctl.conf
[[nodiscard]] Files postgresql_service(const Subject& subject);
/// What archive_command and restore_command run
[[nodiscard]] Files wal_scripts(const Subject& subject);
/// .pgpass and .pcppass of the OS user postgres
[[nodiscard]] Files pgpass_file(const Subject& subject);
[[nodiscard]] Files pcppass_file(const Subject& subject);
/// known_hosts of the OS user postgres
[[nodiscard]] Files known_hosts(const Subject& subject);
/// sudoers.d/pgmahout
[[nodiscard]] Files sudoers(const Subject& subject);
/// The kernel's parameters of the network, in sysctl.d
[[nodiscard]] Files network_conf(const Subject& subject);
/// apt's pin of the Pgpool-II branch
[[nodiscard]] Files apt_preferences(const Subject& subject);
/// systemd drop-ins for the packages' units of PostgreSQL and Pgpool-II
[[nodiscard]] Files drop_ins(const Subject& subject);
/// The units of our own services
[[nodiscard]] Files guard_units(const Subject& subject);
/// Configuration, units and certificates of Patroni and etcd
[[nodiscard]] Files patroni(const Subject& subject);
/// The nodes' own description of the cluster
[[nodiscard]] Files description(const Subject& subject);
/// The authorities that the node trusts, and its own certificate where the inventory has it
[[nodiscard]] Files certificates(const Subject& subject);
/// pgpool.conf, its restart-only part, pgpool_node_id
[[nodiscard]] Files pgpool_conf(const Subject& subject);
/// pool_hba.conf
[[nodiscard]] Files pool_hba(const Subject& subject);
/// pool_passwd and .pgpoolkey
[[nodiscard]] Files pool_passwd(const Subject& subject);
/// pcp.conf
[[nodiscard]] Files pcp_conf(const Subject& subject);
/// HAProxy's configuration and the unit that runs it
[[nodiscard]] Files proxy(const Subject& subject);
/// PgBouncer's configuration and the unit that runs it
[[nodiscard]] Files pooler(const Subject& subject);
/// pgBackRest's configuration and the units that run it
[[nodiscard]] Files backup(const Subject& subject);
/// The exporters, Prometheus and Alertmanager
[[nodiscard]] Files monitoring(const Subject& subject);
/// recovery_1st_stage and pgpool_remote_start in the data directory
[[nodiscard]] Files recovery_scripts(const Subject& subject);

/// Lists the directories that systemd must mount before the server starts, for RequiresMountsFor.
[[nodiscard]] model::Result<std::string> mounts_of_server(const Subject& subject);

}  // namespace pgmahout::render
