#include <algorithm>
#include <array>
#include <string_view>

#include "decide/adoption.hpp"

namespace pgmahout::decide {

namespace {

// Parameters that the cluster controls: its own, those that differ by node, and those of
// replication.
constexpr std::array<std::string_view, 36> kDecidedByUs{"allow_alter_system",
                                                        "archive_cleanup_command",
                                                        "archive_mode",
                                                        "cluster_name",
                                                        "config_file",
                                                        "data_directory",
                                                        "external_pid_file",
                                                        "full_page_writes",
                                                        "hba_file",
                                                        "hot_standby",
                                                        "ident_file",
                                                        "listen_addresses",
                                                        "max_connections",
                                                        "max_replication_slots",
                                                        "max_slot_wal_keep_size",
                                                        "max_wal_senders",
                                                        "password_encryption",
                                                        "port",
                                                        "primary_conninfo",
                                                        "primary_slot_name",
                                                        "promote_trigger_file",
                                                        "recovery_end_command",
                                                        "restart_after_crash",
                                                        "restore_command",
                                                        "synchronous_standby_names",
                                                        "tcp_keepalives_count",
                                                        "tcp_keepalives_idle",
                                                        "tcp_keepalives_interval",
                                                        "tcp_user_timeout",
                                                        "unix_socket_directories",
                                                        "wal_log_hints",
                                                        "wal_receiver_status_interval",
                                                        "wal_receiver_timeout",
                                                        "wal_retrieve_retry_interval",
                                                        "wal_sender_timeout",
                                                        "recovery_min_apply_delay"};

// Parameters that pgmahout would set differently than applications expect of this server.
constexpr std::array<std::string_view, 18> kSuggestedByUs{"datestyle",
                                                          "effective_cache_size",
                                                          "huge_pages",
                                                          "log_autovacuum_min_duration",
                                                          "log_checkpoints",
                                                          "log_destination",
                                                          "log_line_prefix",
                                                          "log_lock_waits",
                                                          "log_replication_commands",
                                                          "log_timezone",
                                                          "logging_collector",
                                                          "maintenance_work_mem",
                                                          "max_wal_size",
                                                          "min_wal_size",
                                                          "shared_buffers",
                                                          "timezone",
                                                          "wal_buffers",
                                                          "work_mem"};

bool is_one_of(const auto& names, std::string_view name) {
  return std::ranges::find(names, name) != names.end();
}

bool is_kept(const std::string& name, const model::FoundParameter& parameter) {
  if (is_one_of(kDecidedByUs, name) || name.starts_with("recovery_target")) return false;
  if (name == "wal_level") return parameter.value == "logical";
  if (name == "archive_command" || name == "archive_library")
    return parameter.is_set && !parameter.value.empty() && parameter.value != "(disabled)";
  return parameter.is_set || is_one_of(kSuggestedByUs, name);
}

// Whether Pgpool-II understands every name in the list.
bool is_plain(const std::string& list) {
  return !list.contains('+') && !list.contains("samegroup") && !list.contains("samerole") &&
         !list.contains("sameuser") && !list.contains('/');
}

bool is_numeric(const std::string& address) {
  return address == "all" || address == "samenet" || address == "samehost" || address.contains('/');
}

}  // namespace

model::Parameters kept_parameters(const model::FoundServer& found) {
  model::Parameters kept;
  for (const auto& [name, parameter] : found.parameters)
    if (is_kept(name, parameter)) kept[name] = parameter.value;
  // Writing down a value that the server chose itself would pin it.
  const auto buffers = found.parameters.find("wal_buffers");
  if (buffers != found.parameters.end() && !buffers->second.is_set) kept["wal_buffers"] = "-1";
  return kept;
}

std::vector<model::HbaRule> pool_rules(const model::FoundServer& found) {
  constexpr std::array<std::string_view, 3> kByPassword{"md5", "scram-sha-256", "password"};
  std::vector<model::HbaRule> rules;
  for (const auto& rule : found.rules) {
    const bool remote = rule.type == "host" || rule.type == "hostnossl";
    if (!remote || rule.database == "replication" || !is_plain(rule.database) ||
        !is_plain(rule.user) || !is_numeric(rule.address))
      continue;
    model::HbaRule own = rule;
    own.type = "host";
    own.options.clear();
    if (is_one_of(kByPassword, rule.method))
      own.method = "scram-sha-256";
    else if (rule.method != "reject")
      continue;
    rules.push_back(std::move(own));
  }
  return rules;
}

}  // namespace pgmahout::decide
