#include "render/pgpool_sections.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/entrance.hpp"
#include "render/pg_enc.hpp"
#include "render/saslprep.hpp"
#include "render/vip_commands.hpp"
#include "settings/derived.hpp"
#include "settings/timers.hpp"

namespace pgmahout::render {

namespace {

std::string seconds(std::chrono::seconds value) { return std::to_string(value.count()); }

std::vector<Parameter> mode(const model::Version& version) {
  if (version < k42) return {{"master_slave_mode", "on"}, {"master_slave_sub_mode", "stream"}};
  return {{"backend_clustering_mode", "streaming_replication"}};
}

void append(std::vector<Parameter>& to, std::vector<Parameter> more) {
  for (auto& parameter : more) to.push_back(std::move(parameter));
}

// %D is quoted for the shell that Pgpool-II hands the command to: an empty or blank data directory
// must not shift the arguments behind it.
constexpr std::string_view kArguments = R"( %d "%h" %p "%D" %m "%H" "%M" "%P" "%r" "%R" "%N" "%S")";

std::string directory_of(const std::string& path) { return path.substr(0, path.rfind('/')); }

// Before 4.2 the local node has other parameter names than its peers, so each file differs.
std::vector<Parameter> other_nodes(const Subject& subject) {
  const auto& [cluster, self, layout] = subject;
  std::vector<Parameter> parameters{{"wd_hostname", self.address},
                                    {"wd_port", std::to_string(cluster.pgpool.watchdog_port)}};
  int index = 0;
  for (const auto& node : cluster.nodes) {
    if (node.id == self.id) continue;
    const std::string number = std::to_string(index++);
    parameters.push_back({"other_pgpool_hostname" + number, node.address});
    parameters.push_back({"other_pgpool_port" + number, std::to_string(cluster.pgpool.port)});
    parameters.push_back({"other_wd_port" + number, std::to_string(cluster.pgpool.watchdog_port)});
  }
  return parameters;
}

std::vector<Parameter> all_nodes(const Subject& subject) {
  const auto& pgpool = subject.cluster.pgpool;
  std::vector<Parameter> parameters;
  for (const auto& node : subject.cluster.nodes) {
    const std::string id = std::to_string(node.id);
    parameters.push_back({"hostname" + id, node.address});
    parameters.push_back({"wd_port" + id, std::to_string(pgpool.watchdog_port)});
    parameters.push_back({"pgpool_port" + id, std::to_string(pgpool.port)});
  }
  return parameters;
}

void add_heartbeat(std::vector<Parameter>& parameters, const Subject& subject, bool unified) {
  const std::string port = std::to_string(subject.cluster.pgpool.heartbeat_port);
  int index = 0;
  for (const auto& node : subject.cluster.nodes) {
    if (!unified && node.id == subject.node.id) continue;
    const std::string number = std::to_string(unified ? node.id : index++);
    parameters.push_back(
        {(unified ? "heartbeat_hostname" : "heartbeat_destination") + number, node.address});
    parameters.push_back(
        {(unified ? "heartbeat_port" : "heartbeat_destination_port") + number, port});
    parameters.push_back({"heartbeat_device" + number, ""});
  }
}

// Pgpool-II must have a command that succeeds, also where nothing is to be done.
std::string by_sudo(const std::vector<std::string>& words) {
  if (words.empty()) return "/usr/bin/true";
  return fmt::format("/usr/bin/sudo -n {}", fmt::join(words, " "));
}

}  // namespace

Section pgpool_connections(const Subject& subject) {
  const auto& pgpool = subject.cluster.pgpool;
  const std::string& socket = subject.layout.postgresql_socket;
  Section section{.title = "Files and connections", .note = "", .parameters = mode(pgpool.version)};
  append(section.parameters,
         {{"listen_addresses", "*"},
          {"port", std::to_string(pgpool.port)},
          {pgpool.version < k44 ? "socket_dir" : "unix_socket_directories", socket},
          {"pcp_listen_addresses", "127.0.0.1"},
          {"pcp_port", std::to_string(pgpool.pcp_port)},
          {"pcp_socket_dir", socket},
          {"pid_file_name", subject.layout.pgpool_pid_file},
          {pgpool.version < k47 ? "logdir" : "work_dir", subject.layout.pgpool_log},
          {"enable_pool_hba", "on"},
          {"pool_passwd", "pool_passwd"},
          {"allow_clear_text_frontend_auth", "off"}});
  return section;
}

Section pgpool_backends(const Subject& subject) {
  Section section{.title = "PostgreSQL servers",
                  .note = "Addresses exactly as in primary_conninfo: Pgpool-II compares the texts.",
                  .parameters = {}};
  for (const auto& node : subject.cluster.backends()) {
    const std::string id = std::to_string(node.id);
    append(section.parameters,
           {{"backend_hostname" + id, node.address},
            {"backend_port" + id, std::to_string(subject.cluster.postgresql.port)},
            {"backend_weight" + id,
             fmt::format("{:g}", node.serves_reads() ? node.backend_weight : 0)},
            {"backend_data_directory" + id, subject.cluster.postgresql.data_directory},
            {"backend_flag" + id, "ALLOW_TO_FAILOVER"},
            {"backend_application_name" + id, node.name}});
  }
  return section;
}

Section pgpool_pools(const Subject& subject) {
  const auto& pgpool = subject.cluster.pgpool;
  return {.title = "Pools and load balancing",
          .note = "",
          .parameters = {{"num_init_children", std::to_string(settings::num_init_children(
                                                   subject.cluster, subject.node))},
                         {"max_pool", std::to_string(pgpool.max_pool)},
                         // Further clients are refused at once, and do not hang.
                         {"reserved_connections", "1"},
                         // With a lifetime every child would wake once a second to count it.
                         {"child_life_time", "0"},
                         // The server judges a role and its rights only when a session begins.
                         {"connection_cache", "off"},
                         {"connection_life_time", "300"},
                         {"load_balance_mode", pgpool.balance_reads ? "on" : "off"},
                         {"delay_threshold", "10000000"}}};
}

model::Result<Section> pgpool_checks(const Subject& subject) {
  const auto timers = settings::timers_of(subject.cluster.failover_profile);
  const auto& pgpool = subject.cluster.pgpool;
  const std::string& user = pgpool.user;
  const auto password = aes_entry(saslprep(pgpool.password), pgpool.password_key);
  if (!password) return std::unexpected(password.error());
  return Section{
      .title = "Health and replication checks",
      .note = "The passwords stand here because the checks read pool_passwd only once.",
      .parameters = {
          {"health_check_period", seconds(timers.health_check_period)},
          {"health_check_timeout", seconds(timers.health_check_timeout)},
          {"health_check_user", user},
          {"health_check_password", password->reveal()},
          {"health_check_database", "postgres"},
          {"health_check_max_retries", std::to_string(timers.health_check_max_retries)},
          {"health_check_retry_delay", seconds(timers.health_check_retry_delay)},
          {"connect_timeout", std::to_string(timers.connect_timeout.count())},
          // The lag of standbys matters only if they serve reads.
          {"sr_check_period", pgpool.balance_reads ? seconds(timers.sr_check_period) : "0"},
          {"sr_check_user", user},
          {"sr_check_password", password->reveal()},
          {"sr_check_database", "postgres"}}};
}

Section pgpool_recovery(const Subject& subject) {
  const auto& [cluster, node, layout] = subject;
  Section section{.title = "Online recovery",
                  .note = "The script is in the data directory of whoever is primary.",
                  .parameters = {{"recovery_user", cluster.postgresql.superuser},
                                 {"recovery_password", ""},
                                 {"recovery_1st_stage_command", "recovery_1st_stage"},
                                 {"recovery_2nd_stage_command", ""},
                                 // A base backup of hundreds of gigabytes takes hours.
                                 {"recovery_timeout", "86400"}}};
  if (cluster.pgpool.version >= k47)
    section.parameters.push_back({"recovery_database", "postgres"});
  return section;
}

Section pgpool_log(const Subject& subject) {
  Section section{.title = "Log",
                  .note = "To the journal, by way of stderr.",
                  .parameters = {{"log_destination", "stderr"},
                                 {"log_line_prefix", "%t: pid %p: "},
                                 {"log_connections", "off"},
                                 {"log_hostname", "off"}}};
  if (subject.cluster.pgpool.version >= k42)
    section.parameters.push_back({"logging_collector", "off"});
  return section;
}

Section pgpool_failover(const Subject& subject) {
  const auto& [cluster, node, layout] = subject;
  const auto& version = cluster.pgpool.version;
  const auto timeout = settings::timers_of(cluster.failover_profile).search_primary_node_timeout;
  const std::string arguments(kArguments);
  const std::string follow = version < k42 ? "follow_master_command" : "follow_primary_command";
  Section section{
      .title = "Failover",
      .note =
          "A node is lost when the health checks of a majority say so: one client's broken\n"
          "connection is no reason. auto_failback only takes up what the primary reports as\n"
          "streaming.",
      .parameters = {{"failover_command", layout.libexec + "/failover" + arguments},
                     {follow, layout.libexec + "/follow_primary" + arguments},
                     {"failback_command", ""},
                     {"failover_on_backend_error", "off"},
                     // Before 4.6.0 every pgpool may detach, and together they detach all nodes.
                     {"detach_false_primary", version < k46 ? "off" : "on"},
                     {"search_primary_node_timeout", std::to_string(timeout.count())},
                     {"auto_failback", "on"},
                     {"auto_failback_interval", "60"}}};
  if (version >= k43) section.parameters.push_back({"failover_on_backend_shutdown", "off"});
  return section;
}

Section pgpool_watchdog(const Subject& subject) {
  const auto& [cluster, node, layout] = subject;
  const auto timers = settings::timers_of(cluster.failover_profile);
  const auto for_vip = [&](const char* program) {
    return model::pgpool_moves_vip(subject.cluster) ? subject.layout.libexec + program : "";
  };
  return {.title = "Watchdog",
          .note =
              "A majority decides. Half the votes are not a majority: with them, both halves of\n"
              "a cut network would have one.",
          .parameters = {
              {"use_watchdog", "on"},
              {"wd_priority", std::to_string(node.watchdog_priority)},
              {"wd_authkey", cluster.pgpool.watchdog_key.reveal()},
              {"wd_ipc_socket_dir", layout.postgresql_socket},
              {"failover_when_quorum_exists", "on"},
              {"failover_require_consensus", "on"},
              {"allow_multiple_failover_requests_from_node", "off"},
              {"enable_consensus_with_half_votes", "off"},
              {"wd_lifecheck_method", "heartbeat"},
              {"wd_interval", std::to_string(timers.wd_interval.count())},
              {"wd_heartbeat_keepalive", std::to_string(timers.wd_heartbeat_keepalive.count())},
              {"wd_heartbeat_deadtime", std::to_string(timers.wd_heartbeat_deadtime.count())},
              {"wd_lifecheck_dbname", "postgres"},
              {"wd_lifecheck_user", cluster.pgpool.user},
              {"wd_lifecheck_password", ""},
              {"wd_escalation_command", for_vip("/escalation")},
              {"wd_de_escalation_command", for_vip("/de_escalation")}}};
}

Section pgpool_watchdog_nodes(const Subject& subject) {
  const bool unified = subject.cluster.pgpool.version >= k42;
  return {.title = "Watchdog: nodes",
          .note = unified ? "Which of them this one is stands in pgpool_node_id." : "",
          .parameters = unified ? all_nodes(subject) : other_nodes(subject)};
}

Section pgpool_heartbeat(const Subject& subject) {
  const bool unified = subject.cluster.pgpool.version >= k42;
  Section section{.title = "Watchdog: heartbeat (UDP)", .note = "", .parameters = {}};
  if (!unified)
    section.parameters.push_back(
        {"wd_heartbeat_port", std::to_string(subject.cluster.pgpool.heartbeat_port)});
  add_heartbeat(section.parameters, subject, unified);
  return section;
}

model::Result<Section> pgpool_vip(const Subject& subject) {
  const auto& [cluster, node, layout] = subject;
  const auto device = vip_interface(subject);
  if (!device) return std::unexpected(device.error());
  const std::string name = cluster.pgpool.version < k44 ? "delegate_IP" : "delegate_ip";
  if (!model::pgpool_moves_vip(cluster))
    return Section{.title = "Watchdog: virtual IP address",
                   .note = "Pgpool-II moves none: every node is an entrance.",
                   .parameters = {{name, ""}}};
  const auto commands =
      vip_commands(subject, cluster.vip_interface.empty() ? kDeviceOfAddress : *device, "$_IP_$");
  return Section{.title = "Watchdog: virtual IP address",
                 .note = "These exact commands stand in sudoers.d/pgmahout.",
                 .parameters = {{name, cluster.vip},
                                {"if_cmd_path", directory_of(layout.ip_command)},
                                {"if_up_cmd", by_sudo(commands.add)},
                                {"if_down_cmd", by_sudo(commands.remove)},
                                {"arping_path", directory_of(layout.arping_command)},
                                {"arping_cmd", by_sudo(commands.announce)}}};
}

}  // namespace pgmahout::render
