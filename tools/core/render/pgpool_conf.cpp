#include "render/pgpool_conf.hpp"

#include <array>

#include "render/pgpool_parameters.hpp"
#include "render/pgpool_sections.hpp"
#include "render/quote.hpp"
#include "render/tls_files.hpp"

namespace pgmahout::render {

namespace {

using model::Error;
using model::ErrorKind;
using model::Result;

constexpr std::string_view kNodes = "it is derived from the nodes of the inventory";
constexpr std::string_view kMode = "the cluster supports only streaming replication";
constexpr std::string_view kProfile =
    "set it for all nodes, without the number: the timers depend on each other";
constexpr std::string_view kCommands = "pgmahout runs its own executables for these commands";
constexpr std::string_view kUsers = "set pgmahout_pgpool_user and pgmahout_pgpool_password";
constexpr std::string_view kVip = "set pgmahout_vip, pgmahout_network and pgmahout_vip_interface";
constexpr std::string_view kPlaces = "the service and the tools on the node depend on it";
constexpr std::string_view kQuorum = "the watchdog's quorum prevents a second primary";

constexpr std::array kPgpoolOwned = std::to_array<OwnedParameter>({
    {"backend_clustering_mode", kMode},
    {"backend_weight*", "set pgmahout_backend_weight for the host"},
    {"backend_*", kNodes},
    {"hostname*", kNodes},
    {"wd_hostname", kNodes},
    {"other_*", kNodes},
    {"pgpool_port*", "set pgmahout_pgpool_port"},
    {"port", "set pgmahout_pgpool_port"},
    {"pcp_port", "set pgmahout_pcp_port"},
    {"wd_port*", "set pgmahout_watchdog_port"},
    {"wd_heartbeat_port", "set pgmahout_heartbeat_port"},
    {"heartbeat_*", "it is derived from the nodes; the port is pgmahout_heartbeat_port"},
    {"wd_priority", "set pgmahout_watchdog_priority for the host"},
    {"wd_authkey", "set pgmahout_watchdog_key"},
    {"use_watchdog", kQuorum},
    {"failover_when_quorum_exists", kQuorum},
    {"failover_require_consensus", kQuorum},
    {"allow_multiple_failover_requests_from_node", kQuorum},
    {"enable_consensus_with_half_votes", kQuorum},
    {"master_slave_*", kMode},
    {"replication_mode", kMode},
    {"failover_command", kCommands},
    {"failback_command", kCommands},
    {"follow_master_command", kCommands},
    {"follow_primary_command", kCommands},
    {"recovery_1st_stage_command", kCommands},
    {"recovery_2nd_stage_command", kCommands},
    {"wd_escalation_command", kCommands},
    {"wd_de_escalation_command", kCommands},
    {"delegate_IP", kVip},
    {"delegate_ip", kVip},
    {"if_cmd_path", kVip},
    {"if_up_cmd", kVip},
    {"if_down_cmd", kVip},
    {"arping_path", kVip},
    {"arping_cmd", kVip},
    {"pool_passwd", "pgmahout renders it: add users with pgmahout_users"},
    {"enable_pool_hba", "without it everybody may connect; add rules with pgmahout_pool_hba"},
    {"health_check_user*", kUsers},
    {"health_check_password*", kUsers},
    {"health_check_database*", "pgmahout_pgpool_user may connect to postgres everywhere"},
    {"sr_check_user", kUsers},
    {"sr_check_password", kUsers},
    {"sr_check_database", "pgmahout_pgpool_user may connect to postgres everywhere"},
    {"recovery_user", "set pgmahout_superuser and pgmahout_postgres_password"},
    {"recovery_password", "set pgmahout_superuser and pgmahout_postgres_password"},
    {"recovery_database", "the extension pgpool_recovery is in this database"},
    {"wd_lifecheck_user", kUsers},
    {"wd_lifecheck_password", kUsers},
    {"health_check_period#", kProfile},
    {"health_check_timeout#", kProfile},
    {"health_check_max_retries#", kProfile},
    {"health_check_retry_delay#", kProfile},
    {"connect_timeout#", kProfile},
    {"num_init_children", "set pgmahout_num_init_children: max_connections depends on it"},
    {"max_pool", "set pgmahout_max_pool: max_connections depends on it"},
    {"socket_dir", kPlaces},
    {"unix_socket_directories", kPlaces},
    {"pcp_socket_dir", kPlaces},
    {"wd_ipc_socket_dir", kPlaces},
    {"pid_file_name", kPlaces},
    {"logdir", kPlaces},
    {"work_dir", kPlaces},
});

// These need a restart whatever their context says: the watchdog's processes do not reload them,
// and a server's address is compared with the one in pgpool_status.
constexpr std::array<std::string_view, 6> kReadAtStart{
    "wd_", "hostname", "pgpool_port", "heartbeat_", "backend_hostname", "backend_port"};

bool only_by_restart(const Parameter& parameter, const model::Version& version) {
  const auto* row = pgpool_parameters().find(parameter.name, version);
  if (row == nullptr || needs_restart(row->context)) return true;
  for (const auto prefix : kReadAtStart)
    if (parameter.name.starts_with(prefix)) return true;
  return false;
}

std::vector<Section> restart_only(std::vector<Section> sections, const model::Version& version) {
  for (auto& section : sections)
    std::erase_if(section.parameters,
                  [&](const Parameter& parameter) { return !only_by_restart(parameter, version); });
  return sections;
}

Result<void> possible(const Subject& subject) {
  const auto& [cluster, node, layout] = subject;
  const bool ipv6 = is_ipv6(node.address) || is_ipv6(cluster.vip);
  if (ipv6 && cluster.pgpool.version < model::Version{4, 6, 0})
    return std::unexpected(Error{.kind = ErrorKind::invalid,
                                 .what = "the watchdog of Pgpool-II " +
                                         to_string(cluster.pgpool.version) +
                                         " does not support IPv6",
                                 .hint = "use Pgpool-II 4.6 or later, or IPv4 addresses"});
  // The data directory is an argument of failover_command, which a shell reads in double quotes.
  if (cluster.postgresql.data_directory.find_first_of("\"$`\\'\n") != std::string::npos)
    return std::unexpected(Error{
        .kind = ErrorKind::invalid,
        .what = "pgmahout_postgresql_data_directory has a character that pgpool.conf and the "
                "shell behind failover_command cannot handle: one of \" $ ` \\ ' or a newline",
        .hint = "choose a directory without it"});
  return {};
}

Result<std::vector<Section>> sections_of(const Subject& subject) {
  const auto& pgpool = subject.cluster.pgpool;
  auto vip = pgpool_vip(subject);
  if (!vip) return std::unexpected(vip.error());
  auto checks = pgpool_checks(subject);
  if (!checks) return std::unexpected(checks.error());
  return with_settings({pgpool_connections(subject), pgpool_tls(subject), pgpool_backends(subject),
                        pgpool_pools(subject), *checks, pgpool_failover(subject),
                        pgpool_recovery(subject), pgpool_log(subject), pgpool_watchdog(subject),
                        pgpool_watchdog_nodes(subject), pgpool_heartbeat(subject), *vip},
                       pgpool.settings,
                       {.table = pgpool_parameters(),
                        .version = pgpool.version,
                        .owned = pgpool_owned(),
                        .settings_key = "pgmahout_pgpool_settings"});
}

RenderedFile node_id(const Subject& subject) {
  return {.stage = Stage::pgpool,
          .destination = subject.layout.pgpool_conf + "/pgpool_node_id",
          .owner = "root",
          .group = subject.layout.pgpool_conf_group,
          .mode = "0644",
          .content = std::to_string(subject.node.id) + "\n",
          .on_change = OnChange::restart_pgpool};
}

RenderedFile conf(const Subject& subject, std::string content) {
  return {.stage = Stage::pgpool,
          .destination = subject.layout.pgpool_conf + "/pgpool.conf",
          .owner = "root",
          .group = subject.layout.pgpool_conf_group,
          .mode = "0640",
          .content = std::move(content),
          .secret = true,
          .on_change = OnChange::reload_pgpool};
}

RenderedFile restart_conf(const Subject& subject, std::string content) {
  return {.stage = Stage::pgpool,
          .destination = subject.layout.etc + "/pgpool-restart.conf",
          .mode = "0600",
          .content = std::move(content),
          .secret = true,
          .on_change = OnChange::restart_pgpool};
}

}  // namespace

std::span<const OwnedParameter> pgpool_owned() { return kPgpoolOwned; }

Files pgpool_conf(const Subject& subject) {
  const auto& version = subject.cluster.pgpool.version;
  if (auto able = possible(subject); !able) return std::unexpected(able.error());
  auto sections = sections_of(subject);
  if (!sections) return std::unexpected(sections.error());
  auto whole = fill_sections("pgpool.conf", *sections, quote_pgpool);
  if (!whole) return std::unexpected(whole.error());
  auto part = fill_sections("pgpool-restart.conf", restart_only(*sections, version), quote_pgpool);
  if (!part) return std::unexpected(part.error());
  std::vector files{conf(subject, std::move(*whole)), restart_conf(subject, std::move(*part))};
  files.front().parameters = values_of(*sections);
  if (version >= model::Version{4, 2, 0}) files.push_back(node_id(subject));
  return files;
}

}  // namespace pgmahout::render
